package dev.rensa.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** The peer group that the nodes of one folder share. It keeps them apart from other networks on this machine. */
public final class FolderGroup {

    private static final int RANDOM_BYTES = 16;
    private static final int CRC_POLYNOMIAL = 0x04c11db7;

    private FolderGroup() {}

    /** Only while nothing runs, because nodes without a group would not connect to one that has it. */
    public static void createIfMissing(NetworkHome home) throws IOException {
        if (read(home).isEmpty()) {
            byte[] random = new byte[RANDOM_BYTES];
            new SecureRandom().nextBytes(random);
            DurableFiles.write(home.peerGroupFile(), HexFormat.of().formatHex(random));
        }
    }

    /** The group of node-1. A setting of the user comes first, as it does at the start. */
    public static Optional<String> inUse(NetworkHome home, OutsideLinks links) throws IOException {
        Optional<UserSettings.Given> given =
                home.userSettings(ProcessName.FIRST_NODE).find(LaunchSettings.GROUP);
        return given.isPresent()
                ? given.map(UserSettings.Given::value).filter(group -> !group.isEmpty())
                : proposed(home, links);
    }

    static Optional<String> proposed(NetworkHome home, OutsideLinks links) throws IOException {
        return links.has(LinkEntry.GROUP) ? links.find(LinkEntry.GROUP).filter(group -> !group.isEmpty()) : read(home);
    }

    /** The path is a part of the group, because a folder may be copied. */
    public static Optional<String> read(NetworkHome home) throws IOException {
        return DurableFiles.readValue(home.peerGroupFile())
                .map(random -> random + "-" + checksum(home.folder().toString()));
    }

    /** The checksum of POSIX's {@code cksum}. Nodes that an earlier release has started have it in their group. */
    public static long checksum(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int crc = 0;
        for (byte each : bytes) {
            crc = update(crc, each);
        }
        for (int length = bytes.length; length != 0; length >>>= Byte.SIZE) {
            crc = update(crc, (byte) length);
        }
        return Integer.toUnsignedLong(~crc);
    }

    private static int update(int before, byte next) {
        int crc = before ^ (next << 24);
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = crc < 0 ? (crc << 1) ^ CRC_POLYNOMIAL : crc << 1;
        }
        return crc;
    }
}

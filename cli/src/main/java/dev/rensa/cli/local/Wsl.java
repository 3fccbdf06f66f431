package dev.rensa.cli.local;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Windows Subsystem for Linux. It forwards a port at 127.0.0.1 to Windows only if an IPv4 socket listens there, but
 * Java opens IPv6 sockets for all addresses. So services under WSL run without IPv6, unless they may need it for other
 * machines. In its default mode WSL has no IPv6 address that reaches one.
 */
final class Wsl {

    static final String ONLY_IPV4 = "java.net.preferIPv4Stack";

    /** A command under sudo or systemd lacks WSL's variables, but sees this folder. */
    private static final Path FOLDER = Path.of("/run/WSL");

    private Wsl() {}

    static boolean isPresent(Map<String, String> environment) {
        return environment.containsKey("WSL_DISTRO_NAME") || Files.isDirectory(FOLDER);
    }

    /** Names and later members can have IPv6 addresses, so the machine's own addresses decide. */
    static boolean needsIpv6(ProcessName name, OutsideLinks links, List<InetAddress> ownAddresses) {
        Optional<String> host = links.find(name.isNode() ? LinkEntry.LISTEN : LinkEntry.SERVE);
        boolean meetsOtherMachines = name.isNode() ? links.isShared() : host.isPresent();
        return host.orElse("").contains(":")
                || (meetsOtherMachines && ownAddresses.stream().anyMatch(Inet6Address.class::isInstance));
    }
}

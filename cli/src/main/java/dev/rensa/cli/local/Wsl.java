package dev.rensa.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The Windows Subsystem for Linux. It forwards a port at 127.0.0.1 to Windows only if an IPv4 socket listens there, but
 * Java opens IPv6 sockets for all addresses. So services under WSL run without IPv6, unless their network uses it.
 */
final class Wsl {

    static final String ONLY_IPV4 = "java.net.preferIPv4Stack";

    /** A command under sudo or systemd lacks WSL's variables, but sees this folder. */
    private static final Path FOLDER = Path.of("/run/WSL");

    private Wsl() {}

    static boolean isPresent(Map<String, String> environment) {
        return environment.containsKey("WSL_DISTRO_NAME") || Files.isDirectory(FOLDER);
    }
}

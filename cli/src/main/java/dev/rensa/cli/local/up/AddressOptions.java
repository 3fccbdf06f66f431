package dev.rensa.cli.local.up;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.OpenAddresses;
import dev.rensa.cli.local.OutsideLinks;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.host.HostAddresses;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.MemberLine;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code up} that open ports to other machines. */
final class AddressOptions {

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description =
                    "open the peer port at this address of your machine, and print the line with which others join")
    @Nullable
    String listen;

    @Option(names = "--no-listen", description = "close it again")
    boolean stopsListening;

    @Option(
            names = "--serve",
            paramLabel = "ADDRESS",
            description = "open the wallet to tablets at this address; it then needs a key. A test network without"
                    + " members opens its explorer too")
    @Nullable
    String serve;

    @Option(
            names = "--all-addresses",
            description = "with --listen or --serve: only announce ADDRESS, and open the port at all addresses of"
                    + " this machine. Use it behind a router, in a cloud or in WSL")
    boolean opensAll;

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description = "with --serve: a PEM certificate for HTTPS, which a real network needs")
    @Nullable
    Path certificate;

    @Option(names = "--certificate-key", paramLabel = "FILE", description = "its private key")
    @Nullable
    Path certificateKey;

    @Option(names = "--no-serve", description = "close them again, and forget the certificate")
    boolean stopsServing;

    private boolean hasForeignName;

    /** In a closed network the peer port may lie behind a router. */
    OutsideLinks applyTo(OutsideLinks last, boolean isClosed) throws IOException {
        if ((listen != null && stopsListening) || (serve != null && stopsServing)) {
            throw CommandFailure.usage("An option and its --no- form contradict each other: leave one of them out.");
        }
        if (opensAll && listen == null && serve == null) {
            throw CommandFailure.usage("--all-addresses needs --listen or --serve.");
        }
        return withCertificate(withServing(withListening(last, isClosed)));
    }

    /** The public name of a cloud machine looks like the name of a colleague's machine. */
    void confirmForeignName(Terminal terminal) {
        if (hasForeignName && !opensAll) {
            terminal.confirm(
                    listen
                            + " leads to no address of this machine. Does a router or a cloud forward it here, and should the peer port open at all addresses?",
                    "Nothing was started.");
        }
    }

    private OutsideLinks withListening(OutsideLinks links, boolean isClosed) {
        if (listen == null) {
            return stopsListening ? links.with(LinkEntry.LISTEN, null).with(LinkEntry.LISTEN_EVERYWHERE, null) : links;
        }
        boolean hasPort = listen.contains(":") && HostAddresses.literal(listen).isEmpty();
        Optional<Endpoint> whole = hasPort ? Optional.of(MemberLine.parseAddress(listen)) : Optional.empty();
        String host = host("--listen", whole.map(Endpoint::host).orElse(listen));
        hasForeignName = HostAddresses.literal(host).isEmpty()
                && !HostAddresses.resolve(host).isEmpty()
                && HostAddresses.own(host).isEmpty();
        if (!isClosed && !opensAll && !hasForeignName) {
            requireOwn(host);
        }
        OutsideLinks listening =
                links.with(LinkEntry.LISTEN, host).with(LinkEntry.LISTEN_EVERYWHERE, opensAll ? host : null);
        return whole.map(it -> listening.with(LinkEntry.LISTEN_PORT, it.port())).orElse(listening);
    }

    private OutsideLinks withServing(OutsideLinks links) {
        if (stopsServing) {
            return links.with(LinkEntry.SERVE, null)
                    .with(LinkEntry.SERVE_EVERYWHERE, null)
                    .with(LinkEntry.CERTIFICATE, null)
                    .with(LinkEntry.CERTIFICATE_KEY, null);
        }
        if (serve == null) {
            return links;
        }
        String host = host("--serve", serve);
        if (!opensAll) {
            requireOwn(host);
            requireReachable(host);
        }
        return links.with(LinkEntry.SERVE, host).with(LinkEntry.SERVE_EVERYWHERE, opensAll ? host : null);
    }

    /** Debian and Ubuntu give the machine's own name the address 127.0.1.1. */
    private static void requireReachable(String host) {
        boolean isLocalName = HostAddresses.literal(host).isEmpty()
                && HostAddresses.own(host)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
        if (isLocalName || HostAddresses.resolve(host).contains(InetAddress.ofLiteral(NetworkSettings.HOST))) {
            throw CommandFailure.usage("No tablet can reach " + host
                    + ", which means loopback here. Give another address of this machine. " + OpenAddresses.ofMachine()
                    + (isLocalName && !OpenAddresses.isLoopback(host)
                            ? " If the tablets know this machine by that name, add --all-addresses."
                            : ""));
        }
    }

    private OutsideLinks withCertificate(OutsideLinks links) throws IOException {
        if (certificate == null && certificateKey == null) {
            return links;
        }
        if (certificate == null || certificateKey == null || !links.has(LinkEntry.SERVE)) {
            throw CommandFailure.usage("--certificate and --certificate-key need each other, and --serve.");
        }
        try (InputStream in = Files.newInputStream(certificate)) {
            ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in)).checkValidity();
        } catch (CertificateException e) {
            throw CommandFailure.usage(
                    certificate + " holds no certificate that is valid now: " + e.getMessage() + ".");
        }
        if (!DurableFiles.readValue(certificateKey).orElse("").matches("(?s).*BEGIN (RSA |EC )?PRIVATE KEY.*")) {
            throw CommandFailure.usage(certificateKey + " holds no private key in PEM form without a password.");
        }
        return links.with(LinkEntry.CERTIFICATE, certificate.toAbsolutePath())
                .with(LinkEntry.CERTIFICATE_KEY, certificateKey.toAbsolutePath());
    }

    private String host(String option, String text) {
        String host = text.toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*)]$", "$1");
        boolean isUsable = HostAddresses.literal(host)
                .map(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress())
                .orElse(!host.contains(":"));
        if (!isUsable || (opensAll && OpenAddresses.isLoopback(host)) || !Endpoint.isHost(host)) {
            throw CommandFailure.usage(option + " takes the address at which others reach this machine, not '" + text
                    + "'. " + OpenAddresses.ofMachine());
        }
        return host;
    }

    private static void requireOwn(String host) {
        if (HostAddresses.own(host).isEmpty()) {
            throw CommandFailure.refused(
                    "unknown-address",
                    host + " is not an address of this machine. " + OpenAddresses.ofMachine()
                            + " If a router or a cloud forwards that address to this machine, add --all-addresses.");
        }
    }
}

package dev.rensa.node.peer.tls;

import java.nio.file.Path;

/**
 * TLS with a certificate authority. Every certificate must be issued by an authority in the trust store. Host
 * names are not checked, because a node is identified by its key and its address may change. Only TLS 1.3 is allowed;
 * its exported key binds the handshake's proofs.
 *
 * @param certificate PEM file of this node's certificate, followed by its chain
 * @param key PEM file of the certificate's private key (PKCS #8)
 * @param trust PEM file of the authorities
 * @param mutual whether dialling nodes must present a certificate too
 */
public record PeerTls(Path certificate, Path key, Path trust, boolean mutual) {}

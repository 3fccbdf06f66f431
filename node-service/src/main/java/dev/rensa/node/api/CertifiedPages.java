package dev.rensa.node.api;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.quorum.Certificate;
import java.util.Optional;

/** Writes consecutive blocks behind the certificate of the last one. */
public final class CertifiedPages {

    private CertifiedPages() {}

    public static byte[] write(Optional<Certificate> certificate, byte[] blocks) {
        ByteWriter page = new ByteWriter(1 + Certificate.MAX_BYTES + blocks.length);
        page.writeFlag(certificate.isPresent());
        certificate.ifPresent(it -> it.write(page));
        return page.writeBytes(blocks).toBytes();
    }
}

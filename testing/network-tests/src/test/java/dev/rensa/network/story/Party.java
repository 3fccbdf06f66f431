package dev.rensa.network.story;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The owners of the story's wallets. Each owner has the same keys in every run. */
enum Party {
    ISSUER,
    SHOP,
    CUSTOMER,
    FRIEND;

    static final List<Party> ALL = List.of(values());

    /** An address that the wallet service does not know. */
    static final String STRANGER = new Address("rns", new FundedAccount(0).publicKey()).toString();

    Mnemonic words() {
        return Mnemonic.ofEntropy(Sha256.hash(name().getBytes(StandardCharsets.UTF_8)));
    }
}

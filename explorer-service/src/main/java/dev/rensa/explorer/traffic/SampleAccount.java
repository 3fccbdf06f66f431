package dev.rensa.explorer.traffic;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.util.HexFormat;

/** Accounts whose keys are public. They are used only on networks with test coins. */
public enum SampleAccount {
    /** The key at {@code DevelopmentGenesis.FAUCET_PATH} of the faucet's recovery words. */
    FAUCET("Faucet", "e01fea8a48e2854fdd0255c12b1d704967d9401f11c3f4980006ced8977574dc"),
    BAKERY("Sample bakery", "a1".repeat(32)),
    BOOKSHOP("Sample bookshop", "a2".repeat(32)),
    FLORIST("Sample florist", "a3".repeat(32)),
    TEA_HOUSE("Sample tea house", "a4".repeat(32));

    private final String label;
    private final String secretHex;

    SampleAccount(String label, String secretHex) {
        this.label = label;
        this.secretHex = secretHex;
    }

    /** Whether a network has test coins. */
    public static boolean existOn(Genesis genesis) {
        return DevelopmentGenesis.isOpenToAll(genesis);
    }

    public String label() {
        return label;
    }

    public String address(Genesis genesis) {
        return new Address(genesis.addressPrefix(), publicKey()).toString();
    }

    PublicKey publicKey() {
        try (PrivateKey key = key()) {
            return key.publicKey();
        }
    }

    Transaction pay(Genesis genesis, long nonce, SampleAccount recipient, Amount amount) {
        BlockHash network = genesis.networkHash();
        try (PrivateKey key = key()) {
            return TransferBody.of(Genesis.networkId(network), key.publicKey(), nonce, recipient.publicKey(), amount)
                    .withFee(genesis.minimumFee())
                    .sign(key, network, new byte[PrivateKey.LENGTH]);
        }
    }

    private PrivateKey key() {
        return PrivateKey.of(HexFormat.of().parseHex(secretHex));
    }
}

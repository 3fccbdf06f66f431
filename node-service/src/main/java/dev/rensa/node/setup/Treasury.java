package dev.rensa.node.setup;

import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Signer;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The joint account that owns the coins of a new network. */
final class Treasury {

    private final JointPolicy policy;

    Treasury(int required, List<String> signerLines) {
        try {
            this.policy = new JointPolicy(
                    required, signerLines.stream().map(Signer::parse).toList());
        } catch (JointException e) {
            throw new SetupException("--signer or --required is invalid. " + e.getMessage());
        }
    }

    PublicKey account() {
        return PublicKey.of(HexFormat.of().parseHex(policy.account()));
    }

    /** The file against which each signer reads proposals. */
    String accountFile(Genesis genesis) {
        if (genesis.firstRules() < RulesVersion.JOINT) {
            throw new SetupException("With --rules " + genesis.firstRules()
                    + ", a joint account could not spend its coins: leave --rules out.");
        }
        return JointAccount.create(GenesisDocument.of(genesis).toJson(), policy).toJson() + "\n";
    }

    List<String> summary() {
        return Stream.concat(
                        Stream.of("paid out by   any " + policy.required() + " of "
                                + policy.signers().size() + " signers"),
                        policy.signers().stream().map(signer -> "signer        " + signer))
                .toList();
    }
}

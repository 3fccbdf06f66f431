package dev.rensa.client.joint;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.joint.Ecdsa;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An account of 2 of 3 in the network of the vectors, and a node with prepared answers. */
final class Treasury {

    static final List<PrivateKey> KEYS = IntStream.range(0, 4)
            .mapToObj(i -> PrivateKey.of(Sha256.hash(new byte[] {(byte) i})))
            .toList();
    static final JointPolicy POLICY = new JointPolicy(2, List.of(signer(0), signer(1), signer(2)));

    final String genesis = vector("joint/genesis.json");
    final BlockHash network = GenesisDocument.parse(genesis).networkHash();
    final JointAccount account = JointAccount.create(genesis, POLICY);

    private final Map<String, String> answers = new HashMap<>();

    final JointLedger ledger = JointLedger.over(this::answer);

    Treasury() {
        on("GET /status", "{'networkHash':'" + network + "','ledger':{'rules':4,'timeMillis':1767225600000}}");
        on("GET /genesis", genesis);
        nextNonce(0);
    }

    static Signer signer(int index) {
        return new Signer("s" + index, Ecdsa.keyOf(KEYS.get(index)).toHex());
    }

    static Proposal signed(Proposal proposal, int... signers) {
        Proposal all = proposal;
        for (int index : signers) {
            all = all.withSignature(Ecdsa.sign(KEYS.get(index), all.digest()).toBytes());
        }
        return all;
    }

    static String vector(String name) {
        try {
            return Files.readString(
                    Path.of(System.getProperty("rensa.root"), "libs/protocol/src/test/resources/vectors", name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonObject answer(HttpCall call) {
        String answer = answers.get(call.toString());
        if (answer == null) {
            throw new RefusalException(
                    404, call.target().contains("assets/") ? "unknown-asset" : "not-found", call.toString(), -1);
        }
        return JsonObject.parse(answer);
    }

    /** Takes JSON with single quotes. */
    void on(String request, String json) {
        answers.put(request, json.replace('\'', '"'));
    }

    void nextNonce(long nonce) {
        on(
                "GET /accounts/" + account.address(),
                "{'nextNonce':%d,'pendingNextNonce':%d,'pendingTransactions':0,'balance':1000000000000,'height':1}"
                        .formatted(nonce, nonce));
    }

    ProposalOrder propose() {
        return ledger.propose(account);
    }
}

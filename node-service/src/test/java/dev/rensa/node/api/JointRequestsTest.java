package dev.rensa.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.service.http.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program copies a joint account's payment from one node to another. */
class JointRequestsTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<PrivateKey> keys = List.of(TestNetwork.key(1), TestNetwork.key(2), TestNetwork.key(3));
    private final JointPolicy policy =
            JointPolicy.of(2, keys.stream().map(Ecdsa::keyOf).toList());
    private final TransferBody body = TransferBody.of(
            Genesis.networkId(TestNetwork.NETWORK),
            policy.account(),
            7,
            TestNetwork.key(4).publicKey(),
            Amount.ofMon(5));
    private final Transaction payment = body.withSignatures(
            JointSignatures.sign(policy, body.jointDigest(TestNetwork.NETWORK), keys.subList(1, 3)));
    private final ObjectNode shown = JSON.valueToTree(TransactionView.of(payment, "rns", "pending", null));

    @Test
    void shouldAcceptTheJsonThatTheNodeShows() throws JsonProcessingException {
        assertThat(submit().toBytes()).isEqualTo(payment.toBytes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "required | 3",
                "keys | null",
                "keys | [null]",
                "keys | [\"02\"]",
                "signers | []",
                "signatures | [null, null]",
                "signatures | []"
            })
    void shouldRefuseWrongSigners(String field, String value) throws JsonProcessingException {
        shown.withObjectProperty("joint").set(field, JSON.readTree(value));

        assertThatThrownBy(this::submit).isInstanceOf(ProblemException.class);
    }

    @Test
    void shouldNotIgnoreAnotherSignature() {
        shown.put("signature", "01".repeat(64));

        assertThatThrownBy(this::submit).hasMessageContaining("`signature`");
    }

    private Transaction submit() throws JsonProcessingException {
        return TransactionRequests.ofJson(JSON.treeToValue(shown, TransactionRequest.class), "rns");
    }
}

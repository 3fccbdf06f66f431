package dev.rensa.client.joint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.JointException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.joint.RandomWishes.Wish;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The library must make a proposal exactly if the protocol's rules would carry it out, and with the protocol's bytes. A
 * joint account and two other accounts change the ledger at random. {@code -Dseed=N} repeats a run.
 */
class LedgerRulesTest {

    private static final int LEDGERS = Integer.getInteger("ledgers", 40);
    private static final int WISHES = 300;
    private static final Signature UNCHECKED = Signature.of(new byte[Signature.LENGTH]);

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Set<String> reached = new TreeSet<>();

    @Test
    void shouldProposeExactlyWhatTheLedgerCarriesOut() {
        System.out.println("LedgerRulesTest -Dseed=" + seed);

        for (int i = 0; i < LEDGERS; i++) {
            new Story().play();
        }

        assertThat(reached)
                .as("seed %d", seed)
                .contains("define", "issue", "transfer", "redeem", "admit", "freeze", "unfreeze", "reclaim")
                .contains("hand-over", "revoke", "appoint", "hold", "take", "release")
                .contains("malformed", "unknown-sender", "insufficient-funds", "insufficient-lot", "symbol-taken")
                .contains("not-issuer", "not-guardian", "not-transferable", "not-controllable", "account-frozen")
                .contains("not-member", "last-day-passed", "last-day-too-far", "cap-exceeded", "total-overflow")
                .contains("deadline-passed", "deadline-too-far", "not-payee", "hold-not-late");
    }

    @Test
    void shouldProposeNothingThatIsLargerThanABlock() {
        Treasury treasury = new Treasury();
        String payee = treasury.account.address();
        Proposal largest = Treasury.signed(treasury.propose().pay(Coins.of(1), payee, "ab"), 0, 1);
        int size = Transaction.decode(HexFormat.of().parseHex(largest.transaction()))
                .size();
        JointAccount account = JointAccount.create(
                treasury.account.genesis().with("maxBlockBytes", size).toJson(), Treasury.POLICY);
        ProposalOrder order = new ProposalOrder(treasury::answer, account, null, null);

        assertThat(refusal(() -> order.pay(Coins.of(1), payee, "ab"))).isEmpty();
        assertThat(refusal(() -> order.pay(Coins.of(1), payee, "abc"))).contains("size-limit");
    }

    private static Optional<String> refusal(Supplier<Proposal> proposing) {
        try {
            assertThat(proposing.get().signed()).isEmpty();
            return Optional.empty();
        } catch (JointException e) {
            return Optional.of(e.code());
        }
    }

    /** One network. */
    private final class Story {

        private final String document = JsonObject.parse(Treasury.vector("joint/genesis.json"))
                .with("minimumFee", random.nextInt(2))
                .toJson();
        private final Genesis genesis = GenesisDocument.parse(document);
        private final BlockHash network = genesis.networkHash();
        private final JointAccount account = JointAccount.create(document, Treasury.POLICY);
        private final PublicKey own =
                Address.parse(account.address(), genesis.addressPrefix()).key();
        private final List<PublicKey> accounts = List.of(
                own, own, Treasury.KEYS.get(0).publicKey(), Treasury.KEYS.get(1).publicKey());
        private final RealLedger ledger = new RealLedger(genesis);
        private final RandomWishes wishes = new RandomWishes(random, ledger, accounts);
        private final ProposalOrder order = JointLedger.over(ledger::answer).propose(account);

        void play() {
            for (PublicKey key : accounts) {
                long coins = key.equals(own) && random.nextInt(3) == 0 ? 0 : 2;
                ledger.put(new AccountState(
                        key, Amount.ofMon(coins * Amount.ofCoins(1).mon() + coins * 100), 0));
            }
            for (int i = 0; i < WISHES; i++) {
                ledger.timeMillis += random.nextLong(Duration.ofHours(2).toMillis());
                PublicKey sender = accounts.get(random.nextInt(accounts.size()));
                Wish wish = wishes.next(sender);
                if (sender.equals(own)) {
                    compare(wish);
                } else {
                    body(sender, wish).ifPresent(body -> ledger.apply(body.withSignature(UNCHECKED)));
                }
            }
        }

        private void compare(Wish wish) {
            Optional<Proposal> proposal = Optional.empty();
            String answer = "a proposal";
            try {
                proposal = Optional.of(wish.proposal().apply(order));
            } catch (JointException | IllegalArgumentException | RefusalException e) {
                answer = e.toString();
            }
            Optional<AssetBody> body = body(own, wish);
            Optional<String> refusal = body.isEmpty()
                    ? Optional.of("malformed")
                    : ledger.apply(body.get().withSignature(UNCHECKED));
            refusal.ifPresent(reached::add);
            if (refusal.equals(Optional.of("total-overflow")) && hasRevoked(body.orElseThrow())) {
                // A node does not report what was revoked, so the library cannot know this sum.
                return;
            }

            String story = "seed %d: %s gives %s, and the ledger says %s".formatted(seed, wish.text(), answer, refusal);
            assertThat(proposal.isPresent()).as(story).isEqualTo(refusal.isEmpty());
            if (refusal.equals(Optional.of("not-member"))) {
                assertLeavesMembersOpenBehindAWaitingTransaction(wish, story);
            }
            if (proposal.isPresent()) {
                assertThat(proposal.get().digest())
                        .as(story)
                        .isEqualTo(body.orElseThrow().jointDigest(network));
                body.orElseThrow()
                        .operations()
                        .forEach(it -> reached.add(it.kind().code()));
            }
        }

        /** That transaction may be the admission. */
        private void assertLeavesMembersOpenBehindAWaitingTransaction(Wish wish, String story) {
            ledger.waiting = 1;
            Throwable thrown = catchThrowable(() -> wish.proposal().apply(order));
            ledger.waiting = 0;
            assertThat(thrown instanceof JointException it ? it.code() : "")
                    .as(story)
                    .isNotEqualTo("not-member");
        }

        private boolean hasRevoked(AssetBody body) {
            return body.operations().stream()
                    .anyMatch(it -> ledger.reversed(it.asset()).revoked() > 0);
        }

        /** Empty if the protocol cannot write the wish, or cannot read it back. */
        private Optional<AssetBody> body(PublicKey sender, Wish wish) {
            try {
                List<AssetOperation> operations = wish.operations().get();
                long definitions = operations.stream()
                        .filter(AssetOperation.Define.class::isInstance)
                        .count();
                AssetBody body = AssetBody.of(
                                Genesis.networkId(network),
                                sender,
                                ledger.account(sender).nextNonce(),
                                operations)
                        .withFee(Amount.ofMon(
                                genesis.minimumFee().mon() + definitions * OperationRules.DEFINITION_FEE.mon()));
                assertThat(Transaction.decode(body.withSignature(UNCHECKED).toBytes()))
                        .isInstanceOf(AssetTransaction.class);
                return Optional.of(body);
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }
    }
}

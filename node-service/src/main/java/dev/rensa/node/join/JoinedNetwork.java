package dev.rensa.node.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.BaseProof;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisEncoding;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a node has learned from its inviter, after all checks.
 *
 * @param members empty unless the inviter has a list
 * @param anchor {@code rensa.trusted-block} until the node has caught up; empty if the genesis is enough
 */
public record JoinedNetwork(Genesis genesis, Optional<MemberList> members, Optional<TrustedBlock> anchor) {

    /** More than the encoding of a genesis with the most accounts and entries. */
    private static final int MAX_GENESIS_BYTES = 256 << 20;

    private static final int NAME_DIGITS = 8;

    /**
     * Asks the inviter and checks its answers (P-27).
     *
     * @param inviter returns the answer to a request
     * @throws MaintenanceException if a check fails
     */
    public static JoinedNetwork fetch(JoinText text, UnaryOperator<Message> inviter) {
        JoinFailures failures = new JoinFailures(text);
        long height = text.block().map(JoinText.FinalBlock::height).orElse(0L);
        Message.Invitation invitation = (Message.Invitation) inviter.apply(new Message.GetInvitation(height));
        BlockHeader block0 = invitation.block0();
        requireMatch(block0.hash(), text.network(), failures);
        if (!RulesVersion.isKnown(block0.version())) {
            throw failures.tooNew();
        }
        byte[] encoded = download(inviter, failures);
        requireMatch(BlockHash.of(Sha256.hash(encoded)), block0.parent(), failures);
        try {
            Genesis genesis = GenesisEncoding.decode(encoded);
            requireMatch(genesis.networkHash(), text.network(), failures);
            return new JoinedNetwork(
                    genesis,
                    invitation.members().map(JoinedNetwork::readMembers).map(list -> withInviter(list, text)),
                    text.block()
                            .filter(_ -> genesis.quorum().isPresent())
                            .map(block -> anchorFor(block, invitation, genesis, failures))
                            // Any trusted block keeps a validator from beginning a new ledger.
                            .filter(block -> block.height() > 0 || block.slot() > 0));
        } catch (MalformedException e) {
            throw failures.wrongAnswer(e.rejection().detail());
        } catch (InvalidMemberException e) {
            throw failures.wrongAnswer("its list of members is invalid: " + e.code());
        }
    }

    private static void requireMatch(BlockHash found, BlockHash expected, JoinFailures failures) {
        if (!found.equals(expected)) {
            throw failures.wrongAnswer("its genesis does not match the hash in the join text");
        }
    }

    private static MemberList readMembers(ByteBuffer text) {
        return MemberList.parse(UTF_8.decode(text.duplicate()).toString());
    }

    /** A node needs no line in its own list, but the new node would then refuse the one peer that admits it. */
    private static MemberList withInviter(MemberList list, JoinText text) {
        String name = "node-" + text.nodeKey().toHex().substring(0, NAME_DIGITS);
        return list.byKey(text.nodeKey()).isPresent()
                ? list
                : list.with(new MemberLine(name, text.nodeKey(), Optional.of(text.peer())));
    }

    private static byte[] download(UnaryOperator<Message> inviter, JoinFailures failures) {
        List<ByteBuffer> pages = new ArrayList<>();
        int length = 0;
        while (pages.size() <= GenesisEncoding.MAX_PAGES && length <= MAX_GENESIS_BYTES) {
            ByteBuffer page = ((Message.GenesisPage) inviter.apply(new Message.GetGenesisPage(pages.size()))).page();
            if (!page.hasRemaining()) {
                byte[] all = new byte[length];
                pages.forEach(ByteBuffer.wrap(all)::put);
                return all;
            }
            pages.add(page.duplicate());
            length += page.remaining();
        }
        throw failures.wrongAnswer(
                "its genesis exceeds " + (MAX_GENESIS_BYTES >> 20) + " MiB or " + GenesisEncoding.MAX_PAGES + " pages");
    }

    /** A node believes its anchor without a certificate, so the inviter's word alone must not replace the text's. */
    private static TrustedBlock anchorFor(
            JoinText.FinalBlock block, Message.Invitation invitation, Genesis genesis, JoinFailures failures) {
        boolean hasBlock = invitation.atHeight().equals(block.hash());
        if (invitation.proof().hasRemaining()
                && (hasBlock || invitation.atHeight().isZero())) {
            BaseProof proof = BaseProof.verified(
                    invitation.proofBytes(), genesis, invitation.block0().hash());
            if (!proof.leadsTo(Optional.empty())) {
                throw failures.wrongAnswer("its newer block has no certificate");
            }
            BlockHeader certified = proof.headers().getLast();
            if (certified.height() > block.height()) {
                return new TrustedBlock(certified.height(), certified.hash());
            }
        }
        if (!hasBlock) {
            throw failures.otherHistory(block.height());
        }
        return new TrustedBlock(block.height(), block.hash(), invitation.restoreSlot());
    }
}

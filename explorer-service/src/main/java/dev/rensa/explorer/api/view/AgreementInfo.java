package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.observe.Head;
import dev.rensa.explorer.tree.Agreement;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Whether the nodes agree on one chain. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AgreementInfo(
        String state, long sinceMillis, @Nullable CommonBlock lastCommon, long depth, List<BranchInfo> branches) {

    /** Identifies a block. */
    public record CommonBlock(String hash, long height, long timestampMillis) {}

    /** A chain that at least one node has. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record BranchInfo(
            String tip, long height, String work, @Nullable String workSinceCommon, List<BranchNode> nodes) {}

    /** A node on a branch. */
    public record BranchNode(String nodeKey, String name, long behind) {}

    public static AgreementInfo of(Agreement agreement) {
        Head common = agreement.lastCommon();
        return new AgreementInfo(
                agreement.state().name().toLowerCase(Locale.ROOT),
                agreement.sinceMillis(),
                common == null
                        ? null
                        : new CommonBlock(common.hash().toHex(), common.height(), common.timestampMillis()),
                agreement.depth(),
                agreement.branches().stream()
                        .map(branch -> branch(branch, common))
                        .toList());
    }

    private static BranchInfo branch(Agreement.Branch branch, @Nullable Head common) {
        BigInteger work = branch.tip().work().value();
        return new BranchInfo(
                branch.tip().hash().toHex(),
                branch.tip().height(),
                work.toString(),
                common == null ? null : work.subtract(common.work().value()).toString(),
                branch.nodes().stream()
                        .map(node -> new BranchNode(node.nodeKey(), node.name(), node.behind()))
                        .toList());
    }
}

package dev.rensa.explorer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.AgreementInfo.BranchInfo;
import dev.rensa.explorer.api.view.AgreementInfo.BranchNode;
import dev.rensa.explorer.api.view.PassportInfo;
import dev.rensa.explorer.api.view.PassportInfo.NodePages;
import dev.rensa.explorer.api.view.PassportInfo.StampInfo;
import dev.rensa.explorer.api.view.TreeInfo;
import dev.rensa.explorer.api.view.TreeInfo.TreeBlockInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DrawingsTest {

    @Test
    void shouldGiveEachBranchARowAndTheColourOfItsPlaceInTheAgreement() {
        // a1 - a2 - a3 is the best chain; b2 - b3 is followed by a node, c2 by nobody any more.
        TreeInfo tree = new TreeInfo(
                0,
                "a3",
                List.of(
                        block("a3", "a2", 3, true),
                        block("b3", "b2", 3, false),
                        block("a2", "a1", 2, true),
                        block("b2", "a1", 2, false),
                        block("c2", "a1", 2, false),
                        block("a1", "a0", 1, true)));
        AgreementInfo split = new AgreementInfo(
                "split", 0, null, 2, List.of(branch("a3", "node-1", "node-2"), branch("b3", "node-3")));

        TreeDrawing drawing = TreeDrawing.of(tree, split, Long.MAX_VALUE);

        Map<String, String> colours = drawing.boxes().stream()
                .collect(Collectors.toMap(box -> box.block().hash(), TreeDrawing.Box::branch));
        assertThat(colours)
                .containsEntry("a3", "branch-0")
                .containsEntry("a1", "branch-0")
                .containsEntry("b3", "branch-1")
                .containsEntry("b2", "branch-1")
                .containsEntry("c2", "branch-none");
        assertThat(drawing.boxes().stream().map(TreeDrawing.Box::y).distinct()).hasSize(3);
        assertThat(drawing.links()).hasSize(5);
        assertThat(Branches.branchOf(split, "node-3")).isEqualTo("branch-1");
        assertThat(Branches.branchOf(split, "node-4")).isEqualTo("branch-none");
        assertThat(Branches.nodeCount(split)).isEqualTo(3);
    }

    @Test
    void shouldNotDrawABlockAsAbandonedThatIsNewerThanEveryTip() {
        TreeInfo tree = new TreeInfo(
                0,
                "a2",
                List.of(
                        block("a4", "a3", 4, false),
                        block("a3", "a2", 3, false),
                        block("a2", "a1", 2, true),
                        block("a1", "a0", 1, true)));
        AgreementInfo agreed = new AgreementInfo("agreed", 0, null, 0, List.of(branch("a2", "node-1")));

        assertThat(TreeDrawing.of(tree, agreed, Long.MAX_VALUE).boxes())
                .hasSize(2)
                .noneMatch(TreeDrawing.Box::abandoned);
    }

    @Test
    void shouldDrawTheChainBelowAGapThatIsStillBeingFetched() {
        List<TreeBlockInfo> blocks = new ArrayList<>(List.of(block("a40", "a39", 40, true)));
        for (int height = 30; height > 0; height--) {
            blocks.add(block("a" + height, "a" + (height - 1), height, false));
        }
        AgreementInfo agreed = new AgreementInfo("one", 0, null, 25, List.of(branch("a40", "node-1")));

        TreeDrawing drawing = TreeDrawing.of(new TreeInfo(0, "a40", blocks), agreed, Long.MAX_VALUE);

        assertThat(drawing.boxes()).hasSize(TreeDrawing.COLUMNS).noneMatch(TreeDrawing.Box::abandoned);
        assertThat(drawing.nextX()).isNotNull();
    }

    @Test
    void shouldSetStampsByTheLogarithmOfTheirTime() {
        PassportDrawing drawing = Objects.requireNonNull(PassportDrawing.of(new PassportInfo(
                "id",
                1_000L,
                List.of(
                        new NodePages("1", "node-1", 0, List.of(stamp(1_000), stamp(11_000))),
                        new NodePages("2", "node-2", 10, List.of(stamp(1_010)))),
                List.of())));

        List<Integer> first = drawing.rows().getFirst().marks().stream()
                .map(PassportDrawing.Mark::x)
                .toList();
        int second = drawing.rows().getLast().marks().getFirst().x();
        assertThat(first.getFirst()).isEqualTo(drawing.left());
        assertThat(second).isBetween(first.getFirst() + 100, first.getLast() - 100);
        assertThat(drawing.ticks().stream().map(PassportDrawing.Tick::millis))
                .containsExactly(1L, 10L, 100L, 1_000L, 10_000L);
        assertThat(PassportDrawing.of(new PassportInfo("id", null, List.of(), List.of())))
                .isNull();
    }

    @Test
    void shouldWriteNumbersAsPeopleReadThem() {
        assertThat(Formats.span(35)).isEqualTo("35 ms");
        assertThat(Formats.span(5_230)).isEqualTo("5.2 s");
        assertThat(Formats.span(210_000)).isEqualTo("3.5 min");
        assertThat(Formats.signedSpan(-12)).isEqualTo("−12 ms");
        assertThat(Formats.mark(10_000)).isEqualTo("10 s");
        assertThat(Formats.sized(4_600L)).isEqualTo("4.5 KiB");
        assertThat(Formats.percent(0.0012)).isEqualTo("0.12 %");
        assertThat(Formats.magnitude(104_000)).isEqualTo("104.0 k");
        assertThat(Formats.magnitude(2.34)).isEqualTo("2.3");
    }

    @Test
    void shouldFoldALongSplitSoThatTheForkAndBothTipsStayVisible() {
        List<TreeBlockInfo> blocks = new ArrayList<>();
        for (int height = 40; height > 0; height--) {
            blocks.add(block("a" + height, "a" + (height - 1), height, true));
            if (height == 10) {
                blocks.add(new TreeBlockInfo(
                        "b10",
                        "b9",
                        10,
                        0,
                        "1",
                        "miner",
                        0,
                        false,
                        List.of(new TreeInfo.NodeName("3", "node-3")),
                        null,
                        null,
                        Map.of()));
            } else if (height > 1 && height < 10) {
                blocks.add(block("b" + height, height == 2 ? "a1" : "b" + (height - 1), height, false));
            }
        }
        AgreementInfo split = new AgreementInfo(
                "split",
                0,
                new AgreementInfo.CommonBlock("a1", 1, 0),
                39,
                List.of(branch("a40", "node-1"), branch("b10", "node-3")));

        TreeDrawing drawing = TreeDrawing.of(new TreeInfo(0, "a40", blocks), split, Long.MAX_VALUE);

        assertThat(drawing.boxes())
                .extracting(box -> box.block().hash())
                .containsExactly("a40", "a39", "a38", "a10", "b10", "a2", "b2", "a1");
        assertThat(drawing.links())
                .filteredOn(TreeDrawing.Link::folded)
                .extracting(TreeDrawing.Link::child)
                .containsExactly("a38", "a10", "b10");
    }

    private static TreeBlockInfo block(String hash, String parent, long height, boolean canonical) {
        return new TreeBlockInfo(hash, parent, height, 0, "1", "miner", 0, canonical, List.of(), null, null, Map.of());
    }

    private static BranchInfo branch(String tip, String... nodes) {
        return new BranchInfo(
                tip,
                3,
                "9",
                null,
                List.of(nodes).stream()
                        .map(name -> new BranchNode(name, name, 0))
                        .toList());
    }

    private static StampInfo stamp(long millis) {
        return new StampInfo(millis, "pending", null, null, null);
    }
}

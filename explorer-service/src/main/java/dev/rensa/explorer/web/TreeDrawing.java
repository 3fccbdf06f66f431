package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.TreeInfo;
import dev.rensa.explorer.api.view.TreeInfo.NodeName;
import dev.rensa.explorer.api.view.TreeInfo.TreeBlockInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The positions of blocks in the drawing: one column per height and one row per branch. The best chain has the first
 * row. A block keeps its x while the chain grows, and the whole drawing moves by {@code shift}.
 *
 * @param links from each block to its parent, where that is drawn too
 * @param nextX position of the next block; absent if the best tip is not drawn
 * @param width in the drawing's own units, which are pixels at full size
 */
public record TreeDrawing(
        List<Box> boxes, List<Link> links, @Nullable Integer nextX, int shift, int width, int height) {

    /** Newest heights that are drawn. */
    static final int COLUMNS = 12;

    /** A deeper disagreement is folded, so that the fork and all tips stay on the screen. */
    private static final int UNFOLDED_DEPTH = 4;

    /** Maximum number of rows. Further branches are left out; the API has them all. */
    static final int ROWS = 6;

    // The template drawing.html uses the same sizes.
    private static final int BOX_WIDTH = 96;
    private static final int BOX_HEIGHT = 96;
    private static final int COLUMN_WIDTH = 116;
    private static final int LABEL_HEIGHT = 21;
    private static final int MARGIN = 12;
    private static final int TOP = 30;
    private static final int ROW_GAP = 38;
    private static final int MAX_FLAGS = 4;
    private static final int BLOCKS_BEFORE_TIP = 2;

    /** Positions restart after this many heights, because browsers draw large coordinates inexactly. */
    private static final int HEIGHTS_PER_ORIGIN = 1_000;

    /** A block at its position, with the flags of the nodes whose tip it is. */
    public record Box(TreeBlockInfo block, String branch, int x, int y, List<Label> labels) {

        public boolean abandoned() {
            return branch.equals("branch-none");
        }
    }

    /** A node's name; {@code y} is relative to its block. */
    public record Label(String text, int y) {}

    /** A line between two boxes, in the colour of the newer one's branch. A folded line skips blocks. */
    public record Link(String child, String branch, boolean folded, int fromX, int fromY, int toX, int toY) {
        /** A curve that leaves and arrives level. */
        public String path() {
            int middle = (fromX + toX) / 2;
            return "M" + fromX + " " + fromY + " C" + middle + " " + fromY + " " + middle + " " + toY + " " + toX + " "
                    + toY;
        }
    }

    /** Places the newest blocks of the tree up to a height. */
    static TreeDrawing of(TreeInfo known, AgreementInfo agreement, long maxHeight) {
        if (known.blocks().isEmpty()) {
            return new TreeDrawing(List.of(), List.of(), null, 0, 0, 0);
        }
        TreeBlockInfo tip = tipOf(known.blocks(), agreement);
        Map<String, String> branches = branches(known.blocks(), tip, agreement);
        long highestTip = highestOf(known, branches);
        // A busy network's blocks arrive before the nodes' tips. Those above every tip are new, and not abandoned.
        TreeInfo tree = new TreeInfo(
                known.lowestHeight(),
                tip.hash(),
                known.blocks().stream()
                        .dropWhile(block -> block.height() > highestTip)
                        .toList());
        long highest = Math.min(maxHeight, tree.blocks().getFirst().height());
        List<Long> heights = heights(tree, agreement, highest);
        List<TreeBlockInfo> spanned = tree.blocks().stream()
                .filter(block -> block.height() >= heights.getLast() && block.height() <= highest)
                .toList();
        List<TreeBlockInfo> shown = spanned.stream()
                .filter(block -> heights.contains(block.height()))
                .toList();
        Map<String, Integer> rows = rows(spanned, branches);
        int[] tops = rowTops(shown, rows, agreement);
        Map<String, Box> boxes = new LinkedHashMap<>();
        for (TreeBlockInfo block : shown) {
            Integer row = rows.get(block.hash());
            if (row != null) {
                int x = (int) (highest % HEIGHTS_PER_ORIGIN - heights.indexOf(block.height())) * COLUMN_WIDTH;
                String branch = branches.getOrDefault(block.hash(), "branch-none");
                boxes.put(block.hash(), new Box(block, branch, x, tops[row], labels(block)));
            }
        }
        List<Box> ordered = List.copyOf(boxes.values());
        Box best = boxes.get(tree.best());
        Integer nextX = best == null ? null : best.x() + COLUMN_WIDTH;
        int left = ordered.getLast().x();
        int right = Math.max(ordered.getFirst().x(), nextX == null ? left : nextX);
        return new TreeDrawing(
                ordered,
                links(spanned, boxes),
                nextX,
                MARGIN - left,
                2 * MARGIN + right - left + BOX_WIDTH,
                tops[tops.length - 1] - 2 * MARGIN);
    }

    /**
     * The newest block to draw of the best chain. While the explorer still fetches the blocks below the best tip, it is
     * the one below that gap, because the unconnected rest of the chain would look abandoned.
     */
    private static TreeBlockInfo tipOf(List<TreeBlockInfo> blocks, AgreementInfo agreement) {
        // No block is canonical while no node answers. The highest one is then the last known tip.
        TreeBlockInfo best =
                blocks.stream().filter(TreeBlockInfo::canonical).findFirst().orElse(blocks.getFirst());
        if (agreement.branches().size() > 1) {
            return best;
        }
        TreeBlockInfo tip = best;
        long lowest = best.height();
        for (TreeBlockInfo block : blocks) {
            if (tip.height() - lowest + 1 >= COLUMNS) {
                return tip;
            }
            if (block.height() < lowest - 1) {
                tip = block;
            }
            lowest = Math.min(lowest, block.height());
        }
        return tip;
    }

    /** Whether the drawing leaves out blocks between a fork or a lagging node and the newest ones. */
    private static boolean folds(AgreementInfo agreement) {
        return agreement.depth() > UNFOLDED_DEPTH && !agreement.state().equals("one");
    }

    private static long highestOf(TreeInfo tree, Map<String, String> branches) {
        return tree.blocks().stream()
                .filter(block -> branches.containsKey(block.hash()))
                .findFirst()
                .orElseThrow()
                .height();
    }

    /** The heights that have a column, highest first. */
    private static List<Long> heights(TreeInfo tree, AgreementInfo agreement, long highest) {
        AgreementInfo.CommonBlock common = agreement.lastCommon();
        boolean folded = folds(agreement) && highest == tree.blocks().getFirst().height();
        long afterFork = common == null ? 0 : common.height() + 1;
        return tree.blocks().stream()
                .filter(block -> block.height() <= highest)
                .filter(block -> !folded
                        || block.height() <= afterFork
                        || block.height() >= highest - BLOCKS_BEFORE_TIP
                        || !block.heads().isEmpty())
                .map(TreeBlockInfo::height)
                .distinct()
                .limit(COLUMNS)
                .toList();
    }

    /** Maps each block on a node's chain to the best branch that contains it. */
    private static Map<String, String> branches(
            List<TreeBlockInfo> blocks, TreeBlockInfo best, AgreementInfo agreement) {
        Map<String, TreeBlockInfo> byHash = new HashMap<>();
        blocks.forEach(block -> byHash.put(block.hash(), block));
        Map<String, String> branches = new HashMap<>();
        for (int i = 0; i < Math.max(1, agreement.branches().size()); i++) {
            TreeBlockInfo block =
                    i == 0 ? best : byHash.get(agreement.branches().get(i).tip());
            while (block != null && branches.putIfAbsent(block.hash(), Branches.branch(i)) == null) {
                block = byHash.get(block.parent());
            }
        }
        return branches;
    }

    /** Rows by block, given from the tips down: a branch keeps its row until it meets one that has a row already. */
    private static Map<String, Integer> rows(List<TreeBlockInfo> shown, Map<String, String> branches) {
        Map<String, TreeBlockInfo> byHash = new HashMap<>();
        shown.forEach(block -> byHash.put(block.hash(), block));
        Map<String, Integer> rows = new HashMap<>();
        shown.stream()
                .filter(block -> Branches.branch(0).equals(branches.get(block.hash())))
                .forEach(block -> rows.put(block.hash(), 0));
        Map<Integer, List<long[]>> taken = new TreeMap<>();
        for (TreeBlockInfo tip : shown) {
            if (rows.containsKey(tip.hash())) {
                continue;
            }
            List<TreeBlockInfo> branch = new ArrayList<>();
            for (TreeBlockInfo block = tip;
                    block != null && !rows.containsKey(block.hash());
                    block = byHash.get(block.parent())) {
                branch.add(block);
            }
            int row = freeRow(branch.getLast().height(), tip.height(), taken);
            if (row < ROWS) {
                branch.forEach(block -> rows.put(block.hash(), row));
            }
        }
        return rows;
    }

    private static int freeRow(long from, long to, Map<Integer, List<long[]>> taken) {
        for (int row = 1; row < ROWS; row++) {
            List<long[]> spans = taken.computeIfAbsent(row, _ -> new ArrayList<>());
            if (spans.stream().allMatch(span -> to < span[0] || from > span[1])) {
                spans.add(new long[] {from, to});
                return row;
            }
        }
        return ROWS;
    }

    /** Upper edge of each row, and after them the lower edge of the last: a row is as high as its labels need. */
    private static int[] rowTops(List<TreeBlockInfo> shown, Map<String, Integer> rows, AgreementInfo agreement) {
        int count = rows.values().stream().mapToInt(Integer::intValue).max().orElse(0) + 1;
        int[] labels = new int[count];
        // On a fast network the flags spread over several blocks and gather again. The row must not jump with them.
        labels[0] = count == 1 ? Math.min(MAX_FLAGS, Branches.nodeCount(agreement)) : 0;
        for (TreeBlockInfo block : shown) {
            Integer row = rows.get(block.hash());
            if (row != null) {
                labels[row] = Math.max(labels[row], names(block).size());
            }
        }
        int[] tops = new int[count + 1];
        tops[0] = TOP;
        for (int row = 0; row < count; row++) {
            tops[row + 1] = tops[row] + BOX_HEIGHT + labels[row] * LABEL_HEIGHT + ROW_GAP;
        }
        return tops;
    }

    private static List<Label> labels(TreeBlockInfo block) {
        List<Label> labels = new ArrayList<>();
        for (String name : names(block)) {
            labels.add(new Label(name, BOX_HEIGHT + 9 + labels.size() * LABEL_HEIGHT));
        }
        return labels;
    }

    /** The last flag counts the nodes for which there is no room. */
    private static List<String> names(TreeBlockInfo block) {
        List<String> names =
                block.heads().stream().map(NodeName::name).map(Formats::cut).toList();
        if (names.size() <= MAX_FLAGS) {
            return names;
        }
        List<String> some = new ArrayList<>(names.subList(0, MAX_FLAGS - 1));
        some.add("+" + (names.size() - some.size()));
        return some;
    }

    private static List<Link> links(List<TreeBlockInfo> spanned, Map<String, Box> boxes) {
        Map<String, String> parents = new HashMap<>();
        spanned.forEach(block -> parents.put(block.hash(), block.parent()));
        List<Link> links = new ArrayList<>();
        for (Box box : boxes.values()) {
            Box parent = Stream.iterate(box.block().parent(), Objects::nonNull, parents::get)
                    .limit(spanned.size())
                    .flatMap(hash -> Stream.ofNullable(boxes.get(hash)))
                    .findFirst()
                    .orElse(null);
            if (parent != null) {
                links.add(new Link(
                        box.block().hash(),
                        box.branch(),
                        box.block().height() - parent.block().height() > 1,
                        parent.x() + BOX_WIDTH,
                        parent.y() + BOX_HEIGHT / 2,
                        box.x(),
                        box.y() + BOX_HEIGHT / 2));
            }
        }
        return links;
    }
}

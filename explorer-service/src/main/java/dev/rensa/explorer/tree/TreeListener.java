package dev.rensa.explorer.tree;

/** Receives changes of the tree on the followers' threads. It must not block. */
public interface TreeListener {

    /** A listener that does nothing. */
    TreeListener NONE = new TreeListener() {};

    /** A block became the tip of a watched node for the first time. */
    default void blockSeen(TreeBlock block) {}

    /** A watched node made a block its tip. Called once per node, and after {@link #blockSeen} for the first. */
    default void blockArrived(TreeBlock block, String nodeKey, long millis) {}

    /** The agreement state changed, or the nodes are split into different groups. */
    default void agreementChanged(Agreement agreement) {}
}

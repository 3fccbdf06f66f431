package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.protocol.verdict.Rejection;

/** The result of submitting headers. */
public sealed interface HeaderOutcome {

    /**
     * All are in the header tree now.
     *
     * @param added how many were new
     * @param last the entry of the last one
     */
    record Accepted(int added, BlockEntry last) implements HeaderOutcome {}

    /**
     * All headers are valid, but have too little work to be stored. Further headers may add enough work.
     *
     * @param branch the branch so far
     */
    record Unproven(HeaderBranch branch) implements HeaderOutcome {}

    /**
     * The unproven branch has enough work now. Nothing is stored: it has to be offered again, from its fork on.
     *
     * @param branch the whole branch
     */
    record Proven(HeaderBranch branch) implements HeaderOutcome {}

    /**
     * A header was rejected. Earlier headers stay accepted if they have enough work and the whole list is consecutive.
     *
     * @param index position of the refused one
     */
    record Rejected(int index, Rejection rejection) implements HeaderOutcome {}
}

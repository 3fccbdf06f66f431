package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.work.CompactTarget;

/** Decides whether a mined header has its work. */
public interface WorkRule {

    /** The header names the required target, and its hash meets it. */
    WorkRule PROTOCOL = (header, required) -> header.target().equals(required) && required.isMetBy(header.hash());

    boolean holds(BlockHeader header, CompactTarget required);
}

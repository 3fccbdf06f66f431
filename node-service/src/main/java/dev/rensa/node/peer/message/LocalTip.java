package dev.rensa.node.peer.message;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;

/** This node's canonical tip, as sent in the handshake. */
public record LocalTip(long height, BlockHash hash, Work work) {}

package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.gossip.Rebuild;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.QuorumNode;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.quorum.Certificate;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the consensus of a node keeps in memory. It follows all fields of the package {@code quorum}, so it also
 * finds a collection that somebody adds later.
 */
final class Footprint {

    /** A block can have megabytes. One or two can become final, and each peer may have announced another. */
    private static final int MAX_BLOCKS = 16;

    /** Mostly the votes of the last 256 slots, and the certificates that peers have offered. */
    private static final int MAX_OBJECTS_PER_VALIDATOR = 3_000;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private int blocks;

    private Footprint() {}

    static int objectsOf(SimulatedNode node) {
        return of(node).seen.size();
    }

    static long certificatesOf(SimulatedNode node) {
        return of(node).seen.stream().filter(Certificate.class::isInstance).count();
    }

    private static Footprint of(SimulatedNode node) {
        Footprint footprint = new Footprint();
        footprint.visit(node.quorum().orElseThrow());
        return footprint;
    }

    static void check(SimulatedNode node) {
        Footprint footprint = of(node);
        assertThat(footprint.blocks).as("blocks in the memory of %s", node).isLessThanOrEqualTo(MAX_BLOCKS);
        assertThat(footprint.seen.size())
                .as("objects in the memory of %s", node)
                .isLessThanOrEqualTo(
                        MAX_OBJECTS_PER_VALIDATOR * node.validators().size());
    }

    private void visit(@Nullable Object object) {
        if (object == null || !seen.add(object)) {
            return;
        }
        switch (object) {
            case Block _, Message.CompactBlock _, Rebuild _ -> blocks++;
            case Map<?, ?> map -> map.values().forEach(this::visit);
            case Collection<?> collection -> collection.forEach(this::visit);
            default -> {
                if (object.getClass().getPackage().equals(QuorumNode.class.getPackage())) {
                    visitFields(object);
                }
            }
        }
    }

    private void visitFields(Object object) {
        for (Field field : object.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())
                    && !field.getType().isPrimitive()
                    && field.trySetAccessible()) {
                try {
                    visit(field.get(object));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}

package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node that this explorer does not ask. Everything here is second-hand, and counts for no verdict and no alert. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OtherNodeInfo(
        NodeRef node,
        List<NodeRef> connectedTo,
        @Nullable Long height,
        @Nullable Double latencyMillis) {}

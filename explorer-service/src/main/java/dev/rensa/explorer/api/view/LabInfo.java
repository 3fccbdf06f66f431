package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.api.LabView.LinkFaultView;
import dev.rensa.protocol.api.MiningView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The labs of the network's nodes. */
public record LabInfo(boolean present, List<LabNodeInfo> nodes) {

    /** A node. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LabNodeInfo(
            String nodeKey,
            String name,
            long height,
            String tip,
            boolean lab,
            MiningView mining,
            @Nullable List<LinkFaultView> links,
            @Nullable String behaviour) {}
}

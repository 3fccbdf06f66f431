package dev.rensa.explorer.api;

import dev.rensa.explorer.api.LabRequests.StoryRequest;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.LabReader;
import dev.rensa.explorer.lab.LabCommands;
import dev.rensa.explorer.lab.StoryPlan;
import dev.rensa.explorer.lab.StoryRunner;
import dev.rensa.explorer.lab.StoryView;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.route.Administrative;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The guided story of a double spend across a partition. What changes something is administrative. */
@Path("/api/lab/story")
@Produces(MediaType.APPLICATION_JSON)
public class StoryResource {

    private static final int CONFIRMATIONS = 2;
    private static final String NO_STORY = "No story has been started.";

    private final StoryRunner book;
    private final LabReader reader;
    private final NodeDirectory directory;

    StoryResource(StoryRunner book, LabReader reader, NodeDirectory directory) {
        this.book = book;
        this.reader = reader;
        this.directory = directory;
    }

    @GET
    @Operation(summary = "The state of the last demonstration of a double spend")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404", description = NO_STORY)
    public StoryView getStory() {
        return book.view()
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_STORY, "No story has been started since the explorer started."));
    }

    @POST
    @Operation(summary = "Begins the demonstration of a double spend, without running a step")
    @Consumes(MediaType.APPLICATION_JSON)
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = LabResource.CONFLICT)
    @Administrative
    public StoryView beginStory(@NotNull @Valid StoryRequest body) {
        if (!book.begin(plan(body), genesis())) {
            throw new ProblemException(
                    ExplorerProblem.STORY_UNDER_WAY, "Another story is running. End it and wait for its current step.");
        }
        return getStory();
    }

    private StoryPlan plan(StoryRequest wish) {
        List<NodeView> honest = reader.named("honest", wish.honest());
        List<NodeView> attackers = reader.named("attackers", wish.attackers());
        LabReader.requireApart(honest, attackers);
        List<String> bridges = reader.bridges(honest, attackers);
        if (!bridges.isEmpty()) {
            throw new ProblemException(
                    ExplorerProblem.BRIDGES,
                    "Nodes on neither side would connect the two sides: put " + String.join(", ", bridges)
                            + " on one of them.");
        }
        if (!Stream.concat(honest.stream(), attackers.stream()).allMatch(LabCommands::hasLab)) {
            throw LabReader.noLab("A node of the network has no lab");
        }
        int confirmations = Objects.requireNonNullElse(wish.confirmations(), CONFIRMATIONS);
        int attackerBlocks =
                Objects.requireNonNullElse(wish.attackerBlocks(), Math.min(confirmations + 1, StoryPlan.MAX_BLOCKS));
        return new StoryPlan(honest, attackers, confirmations, attackerBlocks, reader.shareOf(attackers));
    }

    private Genesis genesis() {
        for (NodeView node : directory.bestFirst()) {
            ObservedNode client = directory.client(node).orElse(null);
            try {
                if (client != null) {
                    return client.genesis();
                }
            } catch (NodeUnavailableException e) {
                // The next one is asked.
            }
        }
        throw new ProblemException(ExplorerProblem.NO_NODE_ANSWERS, "No node provides the genesis document.");
    }

    @POST
    @Path("next")
    @Operation(summary = "Takes the next step; `GET` tells when it is done")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404", description = NO_STORY)
    @APIResponse(responseCode = "409", description = LabResource.CONFLICT)
    @Administrative
    public StoryView continueStory() {
        if (!book.next()) {
            throw new ProblemException(
                    ExplorerProblem.NO_STEP, "The story has not started, is running a step, or has ended.");
        }
        reader.changed();
        return getStory();
    }

    @DELETE
    @Operation(
            summary = "Ends the story: links are healed, and the miners that it stopped go on",
            description =
                    "After the step `mine`, healing decides the outcome. The story then takes its last step, and becomes `done`.")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404", description = NO_STORY)
    @APIResponse(responseCode = "409", description = LabResource.CONFLICT)
    @Administrative
    public StoryView endStory() {
        book.cancel();
        reader.changed();
        return getStory();
    }
}

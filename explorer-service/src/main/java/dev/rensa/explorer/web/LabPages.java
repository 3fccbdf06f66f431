package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.query.LabReader;
import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.TraceReader;
import dev.rensa.explorer.api.query.ValidatorsReader;
import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import dev.rensa.explorer.lab.StoryRunner;
import dev.rensa.explorer.lab.StoryView;
import dev.rensa.service.http.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lab page. It displays without JavaScript, but its commands need JavaScript to call the API. */
@Path("/lab")
@Produces(MediaType.TEXT_HTML)
public class LabPages {

    private final PageRenderer desk;
    private final LabReader lab;
    private final StoryRunner stories;
    private final NetworkReader network;
    private final ValidatorsReader validators;
    private final Pictures pictures;
    private final TraceReader traces;

    LabPages(
            PageRenderer desk,
            LabReader lab,
            StoryRunner stories,
            NetworkReader network,
            ValidatorsReader validators,
            Pictures pictures,
            TraceReader traces) {
        this.desk = desk;
        this.lab = lab;
        this.stories = stories;
        this.network = network;
        this.validators = validators;
        this.pictures = pictures;
        this.traces = traces;
    }

    @GET
    public Response lab(@Context HttpServerRequest request) {
        return desk.page(request, "lab", reader -> {
            LabInfo info = lab.lab();
            Optional<StoryView> story = stories.view();
            Optional<TransactionTrace> payment =
                    story.map(view -> view.facts().payment()).flatMap(this::trace);
            List<ChainPicture.Coin> coins = new ArrayList<>();
            payment.ifPresent(trace -> coins.add(ChainPicture.Coin.of("payment", trace)));
            story.map(view -> view.facts().doubleSpend())
                    .flatMap(this::trace)
                    .ifPresent(trace -> coins.add(ChainPicture.Coin.of("double-spend", trace)));
            return Pages.lab(
                    info,
                    (info.nodes().size() + 1) / 2,
                    DisturbedLink.of(info),
                    NetworkPages.calm(network.agreement()),
                    story.orElse(null),
                    payment.orElse(null),
                    pictures.newest(coins),
                    pictures.labMap(),
                    validators
                            .ifKnown()
                            .map(known -> LyingValidators.of(known, info))
                            .orElse(null),
                    reader.ages());
        });
    }

    /** The lab stays usable while no node knows the transaction. */
    private Optional<TransactionTrace> trace(String id) {
        try {
            return Optional.of(traces.trace(Inputs.transactionId(id)));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }
}

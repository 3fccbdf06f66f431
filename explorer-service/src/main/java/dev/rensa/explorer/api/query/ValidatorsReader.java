package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.NodeNames.Names;
import dev.rensa.explorer.api.view.RulesInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.BallotInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.EvidenceInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo.NodeProblem;
import dev.rensa.explorer.api.view.ValidatorsInfo.ValidatorInfo;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.quorum.CommonView;
import dev.rensa.explorer.quorum.ValidatorReports;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.ValidatorsView.BallotView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The validators, for the API and the pages. */
@ApplicationScoped
public class ValidatorsReader {

    private final ValidatorReports book;
    private final NodeDirectory directory;
    private final NodeNames names;
    private final ChainReader chain;

    ValidatorsReader(ValidatorReports book, NodeDirectory directory, NodeNames names, ChainReader chain) {
        this.book = book;
        this.directory = directory;
        this.names = names;
        this.chain = chain;
    }

    /** The validators; a problem where blocks are mined, and while no node says anything. */
    public ValidatorsInfo validators() {
        chain.requireQuorum();
        return common().map(this::info)
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_NODE_ANSWERS,
                        "No reachable node reports its validators; /api/nodes says why."));
    }

    /** The validators; empty where blocks are mined, and while no node says anything. */
    public Optional<ValidatorsInfo> ifKnown() {
        return common().map(this::info);
    }

    /** Why no block becomes final; empty if all is well, and where blocks are mined. */
    public Optional<NodeProblem> standstill() {
        return common().filter(CommonView::isStandstill)
                .flatMap(view -> problems(view, names.now()).stream().findFirst());
    }

    private Optional<CommonView> common() {
        Map<String, ValidatorsView> said = new LinkedHashMap<>();
        for (NodeView node : directory.reachable()) {
            book.of(node.identity()).ifPresent(view -> said.put(node.identity(), view));
        }
        return CommonView.of(said);
    }

    private ValidatorsInfo info(CommonView view) {
        Names known = names.now();
        ValidatorsView newest = view.newest();
        return new ValidatorsInfo(
                newest.epoch(),
                newest.quorum(),
                newest.tolerated(),
                newest.slot(),
                newest.finalHeight(),
                newest.blocks(),
                view.isStandstill(),
                problems(view, known),
                newest.validators().stream()
                        .map(validator -> info(validator, view.about(validator.nodeKey()), known))
                        .toList(),
                view.accusations().stream()
                        .map(accusation -> new EvidenceInfo(
                                known.of(accusation.evidence().validator()),
                                accusation.evidence().slot(),
                                accusation.evidence().votes(),
                                known.of(accusation.nodes())))
                        .toList(),
                view.rules().map(rules -> rules(rules, view, known)).orElse(null));
    }

    private static RulesInfo rules(ValidatorsView.RulesView newest, CommonView view, Names known) {
        Map<String, RulesInfo.OldNodeInfo> tooOld = new TreeMap<>();
        List<RulesInfo.StoppedNodeInfo> stopped = new ArrayList<>();
        view.rulesByNode().forEach((node, rules) -> {
            rules.tooOld()
                    .forEach(old -> tooOld.put(
                            old.nodeKey(),
                            new RulesInfo.OldNodeInfo(
                                    known.orClaim(old.nodeKey(), old.name()), old.agent(), old.known())));
            Integer needed = rules.needed();
            if (needed != null) {
                stopped.add(new RulesInfo.StoppedNodeInfo(known.of(node), rules.known(), needed));
            }
        });
        boolean hasNext = view.rulesByNode().values().stream().anyMatch(rules -> rules.known() > newest.current());
        List<String> unarmed = view.newest().validators().stream()
                .map(ValidatorView::nodeKey)
                .filter(key -> hasNext && !newest.armed().contains(key))
                .toList();
        return new RulesInfo(
                newest.current(),
                hasNext ? newest.current() + 1 : null,
                known.of(newest.armed()),
                known.of(unarmed),
                newest.waiting(),
                List.copyOf(tooOld.values()),
                stopped);
    }

    /** Each node counts the votes that reached it first, so the highest count is the fairest. */
    private static ValidatorInfo info(ValidatorView newest, List<ValidatorView> said, Names known) {
        BallotView ballot = newest.ballot();
        return new ValidatorInfo(
                known.of(newest.nodeKey()),
                (int) said.stream().filter(ValidatorView::connected).count(),
                said.size(),
                newest.proposed(),
                newest.missed(),
                said.stream().mapToLong(ValidatorView::voted).max().orElse(0),
                ballot == null ? null : new BallotInfo(ballot.action(), known.of(ballot.nodeKey())),
                CommonView.presence(said));
    }

    private static List<NodeProblem> problems(CommonView view, Names known) {
        return view.troubles().stream()
                .map(trouble -> new NodeProblem(
                        known.of(trouble.nodeKey()),
                        trouble.problem(),
                        Optional.ofNullable(trouble.standstill())
                                .map(StandstillView::withoutConfirmation)
                                .orElse(null)))
                .toList();
    }
}

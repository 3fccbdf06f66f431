package dev.rensa.cli.status;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView.ValidatorView;
import dev.rensa.protocol.api.member.MembersView.MembershipView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Says which member a node is, what is wrong with its list, and who is absent. */
final class MemberNotes {

    private MemberNotes() {}

    /** Nothing for a node of an open network. */
    static List<String> of(NodeClient node, StatusView status) {
        MembershipView membership = status.membership();
        if (membership == null) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        Optional.ofNullable(membership.listProblem()).ifPresent(notes::add);
        String message = membership.message();
        if (message != null) {
            notes.add(message);
            return notes;
        }
        notes.add(node.name() + " is the member " + membership.line());
        if (status.role() != null) {
            node.validators().validators().stream()
                    .filter(validator -> ValidatorView.ABSENT.equals(validator.presence()))
                    .map(validator -> Objects.requireNonNullElse(validator.name(), validator.nodeKey()))
                    .forEach(name -> notes.add("The validator " + name + " is absent."));
        }
        return notes;
    }
}

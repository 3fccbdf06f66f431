package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.lab.StoryView;
import dev.rensa.protocol.api.JointView;
import dev.rensa.protocol.transaction.AssetTransaction;
import io.quarkus.qute.TemplateExtension;

/** Chooses the caption of the double spend. */
@TemplateExtension
final class Captions {

    private Captions() {}

    /** The step that the picture shows: the running one, or else the last completed one; empty before the first. */
    static String shownStep(StoryView story) {
        String step = story.step();
        if (step != null && !story.state().equals("ready")) {
            return step;
        }
        return story.done().isEmpty() ? "" : story.done().getLast();
    }

    /** The first byte of a transaction. A joint account sends the bodies of versions 1 and 2 as versions 3 to 7. */
    static int signedVersion(TransactionInfo transaction) {
        JointView joint = transaction.joint();
        if (joint == null) {
            return transaction.version();
        }
        return joint.next() != null
                ? AssetTransaction.CHANGE_VERSION
                : transaction.version() + (joint.revision() == null ? 2 : 4);
    }

    static boolean changesSigners(TransactionInfo transaction) {
        return transaction.joint() != null && transaction.joint().next() != null;
    }

    static boolean underWay(StoryView story) {
        return story.state().equals("ready") || story.state().equals("running");
    }
}

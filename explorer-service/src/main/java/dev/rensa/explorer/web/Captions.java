package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.lab.StoryView;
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

    /** The first byte of a transaction. A joint account sends the bodies of versions 1 and 2 as versions 3 and 4. */
    static int signedVersion(TransactionInfo transaction) {
        return transaction.version() + (transaction.joint() == null ? 0 : 2);
    }

    static boolean underWay(StoryView story) {
        return story.state().equals("ready") || story.state().equals("running");
    }
}

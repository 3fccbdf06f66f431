package dev.rensa.explorer.web;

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

    static boolean underWay(StoryView story) {
        return story.state().equals("ready") || story.state().equals("running");
    }
}

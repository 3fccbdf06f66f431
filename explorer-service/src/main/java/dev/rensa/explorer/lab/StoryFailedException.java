package dev.rensa.explorer.lab;

/** A step of a story did not succeed; the message is a human-readable message. */
final class StoryFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    StoryFailedException(String message) {
        super(message);
    }
}

package dev.rensa.junit;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;

/**
 * Runs as an agent in the JVM of a service, and ends it when its standard input ends. The system closes that pipe when
 * the JVM of the tests dies, even by SIGKILL. The agent's jar contains only this class.
 */
public final class ParentWatch implements Runnable {

    private final String folder;

    private ParentWatch(String folder) {
        this.folder = folder;
    }

    /**
     * The JVM calls it.
     *
     * @param folder the network's temporary folder, which is deleted at the end
     */
    public static void premain(String folder) {
        Thread thread = new Thread(new ParentWatch(folder), "parent-watch");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
            delete(new File(folder));
        } catch (IOException e) {
            System.err.println("The pipe to the tests is broken: " + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    /** Deletes as much as it can. Two services may do that at the same time. */
    static void delete(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        for (File child : children == null ? new File[0] : children) {
            delete(child);
        }
        file.delete();
    }
}

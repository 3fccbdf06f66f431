package dev.rensa.node.member;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.ListRevision;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.text.DocumentText;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The list of members that is in force. One thread reloads it, and any thread reads it. */
public final class MemberFile {

    /** The copy in the data directory, for a start with a broken file. Its comments hold the {@link MemberHistory}. */
    static final String COPY = "members-last-good.txt";

    private static final Logger LOG = Logger.getLogger(MemberFile.class);

    private final Path file;
    private final Path copy;
    private final boolean staysRemoved;
    private MemberHistory history;

    private volatile MemberList list;
    private volatile Optional<String> problem = Optional.empty();
    private Reading last;
    private @Nullable Reading applied;
    private boolean isSaved = true;

    /** The content of a file; with a fault, the list is empty. */
    private record Reading(String text, MemberList list, Optional<String> fault) {

        static Reading failed(String fault) {
            return new Reading("", MemberList.EMPTY, Optional.of(fault));
        }
    }

    /**
     * Reads the file, or else the copy of the last good list.
     *
     * @param staysRemoved whether a file that is older than the list in force is refused
     * @throws IOException with a message for the operator, if neither can be used
     */
    public MemberFile(Path file, Path dataDirectory, boolean staysRemoved) throws IOException {
        this.file = file;
        this.copy = dataDirectory.resolve(COPY);
        this.staysRemoved = staysRemoved;
        Reading saved = read(copy, null);
        this.list = saved.list();
        this.history = MemberHistory.of(saved.text());
        this.last = read(file, null);
        if (last.fault().isPresent() && list.members().isEmpty()) {
            throw new IOException(describe(last.fault().get()));
        }
        apply(last);
    }

    public MemberList list() {
        return list;
    }

    /** Why the file is not in force. */
    public Optional<String> problem() {
        return problem;
    }

    /** A change counts when two calls in a row see it, because an editor may have written only a part. */
    public void reload() {
        Reading now = read(file, last);
        if (now.equals(last) && !now.equals(applied)) {
            apply(now);
        } else if (!isSaved) {
            save(list);
        }
        last = now;
    }

    private void apply(Reading reading) {
        long revision = ListRevision.of(reading.text());
        Optional<String> found = reading.fault()
                .or(() -> history.rollbackReason(reading.list(), reading.text()).filter(_ -> staysRemoved))
                .map(fault -> describe(fault) + " The last good list stays in force.");
        if (!found.equals(problem)) {
            found.ifPresentOrElse(LOG::warn, () -> LOG.infof("The list of members %s can be used again", file));
        }
        if (found.isEmpty()) {
            history = history.afterReplacement(list, reading.list(), revision);
            save(reading.list());
            list = reading.list();
            LOG.infof(
                    "The list of members names %s",
                    list.members().stream().map(MemberLine::name).collect(Collectors.joining(", ")));
        }
        problem = found;
        applied = reading;
    }

    /** A full disk must not keep a removed member connected, so the list counts without its copy. */
    private void save(MemberList good) {
        try {
            AtomicFile.write(copy, history.appendTo(good.toText()));
            isSaved = true;
        } catch (IOException e) {
            if (isSaved) {
                LOG.warnf("The copy of the list of members, %s, cannot be written: %s", copy, FileErrors.describe(e));
            }
            isSaved = false;
        }
    }

    private String describe(String fault) {
        return "The list of members " + file + " (rensa.members-file) cannot be used. " + fault;
    }

    private static Reading read(Path path, @Nullable Reading before) {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MemberList.MAX_FILE_BYTES + 1);
            if (bytes.length > MemberList.MAX_FILE_BYTES) {
                return Reading.failed("It has more than " + MemberList.MAX_FILE_BYTES + " bytes.");
            }
            String text = DocumentText.decode(bytes);
            if (before != null && before.fault().isEmpty() && before.text().equals(text)) {
                return before;
            }
            MemberList list = MemberList.parse(text);
            return list.members().isEmpty()
                    ? Reading.failed("It names no member.")
                    : new Reading(text, list, Optional.empty());
        } catch (InvalidMemberException e) {
            return Reading.failed(e.getMessage());
        } catch (NoSuchFileException _) {
            return Reading.failed("It does not exist.");
        } catch (IOException e) {
            return Reading.failed("It cannot be read: " + FileErrors.describe(e) + ".");
        }
    }
}

package dev.rensa.node.member;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The list of members that is in force. One thread reloads it, and any thread reads it. */
public final class MemberFile {

    /** The copy in the data directory, for a start with a broken file. */
    static final String COPY = "members-last-good.txt";

    /** The {@link MemberHistory} in the data directory. */
    static final String HISTORY = "members-history.txt";

    private static final Logger LOG = Logger.getLogger(MemberFile.class);

    private final Path file;
    private final Path copy;
    private final Optional<Path> historyFile;
    private MemberHistory history = MemberHistory.EMPTY;

    private volatile MemberList list = MemberList.EMPTY;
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
     * @param staysRemoved whether a removed member needs a new admission, because the file may go back in time
     * @throws IOException with a message for the operator, if neither can be used
     */
    public MemberFile(Path file, Path dataDirectory, boolean staysRemoved) throws IOException {
        this.file = file;
        this.copy = dataDirectory.resolve(COPY);
        this.historyFile = Optional.of(dataDirectory.resolve(HISTORY)).filter(_ -> staysRemoved);
        if (historyFile.filter(Files::exists).isPresent()) {
            history = MemberHistory.parse(Files.readString(historyFile.get()));
        }
        this.last = read(file, null);
        if (last.fault().isPresent()) {
            list = read(copy, null).list();
            if (list.members().isEmpty()) {
                throw new IOException(describe(last.fault().get()));
            }
        }
        apply(last);
    }

    public MemberList list() {
        return list;
    }

    /** Why the file, or a part of it, is not in force. */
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
        Optional<String> found = reading.fault().isPresent()
                ? Optional.of(describe(reading.fault().get()) + " The last good list stays in force.")
                : putInForce(reading);
        if (!found.equals(problem)) {
            found.ifPresentOrElse(LOG::warn, () -> LOG.infof("The list of members %s can be used again", file));
        }
        problem = found;
        applied = reading;
    }

    /** Returns why some members are left out. */
    private Optional<String> putInForce(Reading reading) {
        List<MemberLine> members = new ArrayList<>(reading.list().members());
        List<MemberLine> refused = List.of();
        if (historyFile.isPresent()) {
            MemberHistory.Verdict verdict = history.judge(reading.text());
            refused = verdict.refused();
            history = verdict.next();
        }
        members.removeAll(refused);
        MemberList next = new MemberList(members, reading.list().readersAfter());
        save(next);
        if (!next.equals(list)) {
            list = next;
            LOG.infof("The list of members names %s", names(members));
        }
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of("The list of members " + file
                        + " has lines that were removed earlier, as after a rollback: " + names(refused)
                        + ". They do not count. Remove them with rensa members remove. To admit such a member again, then run"
                        + " rensa members add.");
    }

    private static String names(List<MemberLine> members) {
        return members.stream().map(MemberLine::name).collect(Collectors.joining(", "));
    }

    /** A full disk must not keep a removed member connected, so the list counts without its copy. */
    private void save(MemberList good) {
        try {
            if (historyFile.isPresent()) {
                AtomicFile.write(historyFile.get(), history.toText());
            }
            AtomicFile.write(copy, good.toText());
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
            String text = new String(bytes, StandardCharsets.UTF_8);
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

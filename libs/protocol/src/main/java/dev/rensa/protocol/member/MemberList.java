package dev.rensa.protocol.member;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The members that one node knows. Names and keys are unique; a violation throws {@link InvalidMemberException}.
 *
 * @param members in the order of their lines
 * @param readersAfter for each former validator that was added again, the height of the block that removed it. The mark
 *     covers only that removal, so a later vote cuts the member off again
 */
public record MemberList(List<MemberLine> members, Map<PublicKey, Long> readersAfter) {

    /** Far more than a node has connections. It limits the list that a newcomer downloads. */
    public static final int MAX_MEMBERS = 1_000;

    /** Room for the most members with long addresses and comments. */
    public static final int MAX_FILE_BYTES = 1 << 20;

    public static final MemberList EMPTY = new MemberList(List.of());

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String READER_AFTER = "reader-after=";
    private static final Pattern READER_MARK = Pattern.compile("\\s" + READER_AFTER + "([1-9][0-9]{0,17})$");

    public MemberList {
        List<MemberLine> checked = new ArrayList<>();
        members.forEach(member -> add(member, checked));
        members = List.copyOf(checked);
        readersAfter = Map.copyOf(readersAfter);
    }

    /** A list in which nobody was added again. */
    public MemberList(List<MemberLine> members) {
        this(members, Map.of());
    }

    /**
     * Reads one member per line. Empty lines, and everything from a {@code #} on, are ignored.
     *
     * @throws InvalidMemberException with the number of the first wrong line
     */
    public static MemberList parse(String text) {
        List<String> lines = text.replace(BYTE_ORDER_MARK, "").lines().toList();
        List<MemberLine> members = new ArrayList<>();
        Map<PublicKey, Long> readersAfter = new HashMap<>();
        for (int index = 0; index < lines.size(); index++) {
            String content = lines.get(index).split("#", 2)[0].strip();
            Matcher mark = READER_MARK.matcher(content);
            try {
                if (mark.find()) {
                    add(MemberLine.parse(content.substring(0, mark.start())), members);
                    readersAfter.put(members.getLast().key(), Long.parseLong(mark.group(1)));
                } else if (!content.isEmpty()) {
                    add(MemberLine.parse(content), members);
                }
            } catch (InvalidMemberException e) {
                throw e.inLine(index + 1);
            }
        }
        return new MemberList(members, readersAfter);
    }

    private static void add(MemberLine member, List<MemberLine> members) {
        if (members.size() == MAX_MEMBERS) {
            throw new InvalidMemberException(
                    Reason.TOO_MANY_MEMBERS, "A list has at most " + MAX_MEMBERS + " members.");
        }
        for (MemberLine other : members) {
            if (other.name().equals(member.name())) {
                throw new InvalidMemberException(
                        Reason.DUPLICATE_NAME, "The name " + member.name() + " is already in the list.");
            }
            if (other.key().equals(member.key())) {
                throw new InvalidMemberException(
                        Reason.DUPLICATE_KEY,
                        "The key of " + member.name() + " is already in the list, as " + other.name() + ".");
            }
        }
        members.add(member);
    }

    public Optional<MemberLine> byName(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    public Optional<MemberLine> byKey(PublicKey key) {
        return members.stream().filter(member -> member.key().equals(key)).findFirst();
    }

    /** This list with one more member at its end. */
    public MemberList with(MemberLine member) {
        List<MemberLine> longer = new ArrayList<>(members);
        longer.add(member);
        return new MemberList(longer, readersAfter);
    }

    /** Whether a key was added again after its removal from the validators at this height. */
    public boolean isReaderAfter(PublicKey key, long height) {
        return Long.valueOf(height).equals(readersAfter.get(key));
    }

    /** The text that {@link #parse} reads, without comments. */
    public String toText() {
        return members.stream().map(this::lineOf).collect(Collectors.joining());
    }

    private String lineOf(MemberLine member) {
        Long height = readersAfter.get(member.key());
        return member + (height == null ? "" : " " + READER_AFTER + height) + "\n";
    }
}

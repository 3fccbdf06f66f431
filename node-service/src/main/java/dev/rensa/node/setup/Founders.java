package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the options that name the first validators. */
final class Founders {

    private Founders() {}

    /** Reads the values of {@code --validator-key}. No message repeats one, because it may be a secret. */
    static List<PublicKey> keys(List<String> texts) {
        checkCount(texts);
        List<PublicKey> keys = new ArrayList<>();
        for (String text : texts) {
            String place = "--validator-key number " + (keys.size() + 1);
            PublicKey key = read(text.strip(), place);
            if (keys.contains(key)) {
                throw new SetupException(place + " is the same as number " + (keys.indexOf(key) + 1)
                        + ". Each validator needs its own key.");
            }
            keys.add(key);
        }
        return keys;
    }

    /** Reads the values of {@code --member}. */
    static MemberList members(List<String> lines) {
        checkCount(lines);
        MemberList list = MemberList.EMPTY;
        for (String line : lines) {
            try {
                list = list.with(MemberLine.parseChecked(line));
            } catch (InvalidMemberException e) {
                throw new SetupException("--member number " + (list.members().size() + 1) + ": " + e.getMessage());
            }
        }
        requireReachable(list.members());
        return list;
    }

    /** Votes travel only on direct links. */
    private static void requireReachable(List<MemberLine> members) {
        Map<Optional<Endpoint>, String> names = new HashMap<>();
        for (MemberLine member : members) {
            String other = names.put(member.address(), member.name());
            if (other != null) {
                String shared =
                        member.address().map(it -> "the same address, " + it).orElse("no address");
                throw new SetupException("The members " + other + " and " + member.name() + " have " + shared
                        + ". Validators must reach each other, so end each line with its own @HOST:PORT.");
            }
        }
    }

    private static void checkCount(List<String> texts) {
        if (texts.isEmpty() || texts.size() > Validators.MAX_SIZE) {
            throw new SetupException(
                    "A network has 1 to " + Validators.MAX_SIZE + " validators, not " + texts.size() + ".");
        }
    }

    private static PublicKey read(String text, String place) {
        try {
            return ValidatorKeyText.parseChecked(text, place);
        } catch (InvalidMemberException e) {
            throw new SetupException(e.getMessage());
        }
    }
}

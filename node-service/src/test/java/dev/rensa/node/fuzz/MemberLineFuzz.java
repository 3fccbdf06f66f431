package dev.rensa.node.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.text.Printable;
import java.util.List;
import java.util.stream.Stream;

/** Lists of member lines: refused with a message that is safe to print, or read as their own text is. */
public final class MemberLineFuzz {

    static final PublicKey KEY = PublicKey.fromHex("77".repeat(32));

    private MemberLineFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> {
            MemberList list;
            try {
                list = MemberList.parse(new String(input, UTF_8));
            } catch (InvalidMemberException e) {
                assertThat(e.getMessage()).containsPattern("^Line [1-9][0-9]*: ");
                assertThat(Printable.line(e.getMessage())).isEqualTo(e.getMessage());
                return;
            }
            assertThat(MemberList.parse(list.toText())).isEqualTo(list);
        });
    }

    static List<byte[]> seeds() {
        return Stream.of(
                        "bank=" + ValidatorKeyText.of(KEY) + "@ledger.bank.example:7400",
                        "# founders\r\nshop=" + KEY.toHex() + "@[2001:db8::7]:7400\r\naudit=" + "78".repeat(32))
                .map(text -> text.getBytes(UTF_8))
                .toList();
    }
}

package dev.rensa.explorer.api.query;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operator's names for addresses, and for the keys of joint accounts' signers. */
public final class Labels {

    private static final Pattern SIGNER_KEY = Pattern.compile("0[23][0-9a-fA-F]{64}");

    private final Map<String, String> byLabel;
    private final Map<String, String> byAddress = new HashMap<>();

    /** Names with the address of each. */
    public Labels(Map<String, String> addressByLabel) {
        this.byLabel = Map.copyOf(addressByLabel);
        addressByLabel.forEach((label, address) -> byAddress.put(address.toLowerCase(Locale.ROOT), label));
    }

    /** A signer has no account, and so no page. */
    public static boolean isSignerKey(String labelled) {
        return SIGNER_KEY.matcher(labelled).matches();
    }

    /** The name of an address, null if it has none. */
    @Nullable
    String of(String address) {
        return byAddress.get(address);
    }

    /** All names by address. */
    Map<String, String> byAddress() {
        return Map.copyOf(byAddress);
    }

    /** Names that contain a text, in any case, with their addresses. */
    List<Map.Entry<String, String>> find(String text) {
        String wanted = text.toLowerCase(Locale.ROOT);
        return byLabel.entrySet().stream()
                .filter(entry -> entry.getKey().toLowerCase(Locale.ROOT).contains(wanted))
                .filter(entry -> !isSignerKey(entry.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .toList();
    }
}

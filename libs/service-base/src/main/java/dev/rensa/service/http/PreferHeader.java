package dev.rensa.service.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the header {@code Prefer} (RFC 7240). A preference that cannot be read is ignored, as the RFC demands. */
public final class PreferHeader {

    public static final String NAME = "Prefer";

    /** The response header that names the preferences which were followed. */
    private static final String APPLIED = "Preference-Applied";

    private PreferHeader() {}

    /** The value of a preference in lower case. If it is given twice, the first one counts. */
    public static Optional<String> value(HttpServerRequest request, String preference) {
        return value(request.headers().getAll(NAME), preference);
    }

    static Optional<String> value(List<String> headers, String preference) {
        return headers.stream()
                .flatMap(header -> Stream.of(header.split(",", -1)))
                .map(entry -> entry.split(";", 2)[0].split("=", 2))
                .filter(parts -> parts[0].strip().equalsIgnoreCase(preference))
                .findFirst()
                .filter(parts -> parts.length == 2)
                .map(parts -> parts[1].replace("\"", "").strip().toLowerCase(Locale.ROOT));
    }

    /** Names a preference as followed. A header of a JAX-RS response would replace those that were named before. */
    public static void confirm(HttpServerRequest request, String preference) {
        request.response().headers().add(APPLIED, preference);
    }

    /** Every query is handled strictly. The library of release 0.8 refuses a filtered list without this confirmation. */
    static void confirmStrictHandling(HttpServerRequest request) {
        if (value(request, "handling").filter("strict"::equals).isPresent()) {
            confirm(request, "handling=strict");
        }
    }
}

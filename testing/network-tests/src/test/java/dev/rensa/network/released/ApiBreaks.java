package dev.rensa.network.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the changes of an OpenAPI 3.1 document that break a client of the released one. A request that was valid must
 * stay valid, and a response must keep what it promised. Additions are no breaks.
 */
final class ApiBreaks {

    private static final List<String> UPPER_BOUNDS = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    private static final List<String> LOWER_BOUNDS = List.of("minimum", "minLength", "minItems");

    /** Generated clients name their types after {@code $ref}. */
    private static final List<String> FIXED = List.of("$ref", "format", "default", "const", "contentMediaType");

    /** An alternative of a pattern, with one of the bars beside it. */
    private static final Pattern ALTERNATIVE = Pattern.compile("\\|([^|()]+)|(?<=\\()([^|()]+)\\|");

    /** A group without a quantifier, and its first alternative. */
    private static final Pattern GROUP_OF_ALTERNATIVES = Pattern.compile("\\(([^|()]+)\\|[^()]+\\)(?![*+?{])");

    /** The breaks that were decided. Each has its step in docs/operate/upgrades.md. */
    private static final List<String> ANNOUNCED = List.of(
            "/api/address/.address./txs(/chain/.last.|.csv)? is gone",
            "(NewKey wallets|NewWebhook (types|walletId)|(PolicyView|AssetLimitsView) \\w+) accepts fewer types",
            "NewDefinition cap accepts fewer types",
            "NewHold price has lost an alternative");

    private enum Side {
        REQUEST,
        RESPONSE
    }

    private final JsonNode released;
    private final JsonNode present;
    private final List<String> breaks = new ArrayList<>();

    /** Named schemas are compared once for each side. Some refer to themselves. */
    private final Set<String> compared = new HashSet<>();

    private ApiBreaks(JsonNode released, JsonNode present) {
        this.released = released;
        this.present = present;
    }

    /** One sentence for each break. */
    static List<String> between(JsonNode released, JsonNode present) {
        ApiBreaks check = new ApiBreaks(released, present);
        check.each(
                "",
                released.path("paths"),
                present.path("paths"),
                (path, was, is) -> check.each(path, was, is, check::operation));
        String schemes = "/components/securitySchemes";
        check.each(
                "security",
                released.at(schemes),
                present.at(schemes),
                (scheme, was, is) -> List.of("type", "scheme", "in", "name")
                        .forEach(keyword -> check.same(scheme, keyword, was, is)));
        check.breaks.removeIf(found -> ANNOUNCED.stream().anyMatch(found::matches));
        return check.breaks;
    }

    private void operation(String where, JsonNode was, JsonNode is) {
        same(where, "operationId", was, is);
        require(
                was.has("security")
                        ? !is.has("security") || values(is.path("security")).containsAll(values(was.path("security")))
                        : !is.has("security")
                                || is.get("security").valueStream().anyMatch(JsonNode::isEmpty),
                where,
                "needs other credentials");
        parameters(where, was.path("parameters"), is.path("parameters"));
        require(
                was.at("/requestBody/required").asBoolean()
                        || !is.at("/requestBody/required").asBoolean(),
                where,
                "needs a body");
        content(where, was.path("requestBody"), is.path("requestBody"), Side.REQUEST);
        each(where, was.path("responses"), is.path("responses"), (status, before, now) -> {
            content(status, before, now, Side.RESPONSE);
            each(status, before.path("headers"), now.path("headers"), (_, _, _) -> {});
        });
    }

    private void parameters(String where, JsonNode was, JsonNode is) {
        for (JsonNode before : was) {
            JsonNode now = parameter(is, before);
            String name = where + " " + before.path("name").asText();
            if (require(!now.isMissingNode(), name, "is gone")) {
                schema(name, before.path("schema"), now.path("schema"), Side.REQUEST);
            }
        }
        for (JsonNode now : is) {
            require(
                    !now.path("required").asBoolean()
                            || parameter(was, now).path("required").asBoolean(),
                    where + " " + now.path("name").asText(),
                    "is required");
        }
    }

    private static JsonNode parameter(JsonNode among, JsonNode like) {
        return among.valueStream()
                .filter(it -> it.path("name").equals(like.path("name"))
                        && it.path("in").equals(like.path("in")))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private void content(String where, JsonNode was, JsonNode is, Side side) {
        each(
                where,
                was.path("content"),
                is.path("content"),
                (type, before, now) -> schema(type, before.path("schema"), now.path("schema"), side));
    }

    private void schema(String where, JsonNode was, JsonNode is, Side side) {
        FIXED.stream().filter(was::has).forEach(keyword -> same(where, keyword, was, is));
        if (was.has("$ref") && is.has("$ref") && compared.add(side + " " + was.get("$ref") + is.get("$ref"))) {
            JsonNode before = released.at(was.get("$ref").asText().substring(1));
            String pointer = is.get("$ref").asText().substring(1);
            schema(pointer.substring(pointer.lastIndexOf('/') + 1), before, present.at(pointer), side);
        }
        require(
                !is.has("enum") || values(is.path("enum")).containsAll(values(was.path("enum"))),
                where,
                "has lost a value");
        if (side == Side.REQUEST) {
            accepts(where, was, is);
        } else {
            promises(where, was, is);
        }
        each(
                where,
                was.path("properties"),
                is.path("properties"),
                (field, before, now) -> schema(field, before, now, side));
        for (String inner : List.of("items", "additionalProperties", "contentSchema")) {
            if (was.path(inner).isObject()) {
                schema(where + " " + inner, was.path(inner), is.path(inner), side);
            }
        }
        for (String choice : List.of("oneOf", "anyOf")) {
            was.path(choice).forEach(before -> alternative(where, before, is.path(choice), side));
        }
    }

    private void accepts(String where, JsonNode was, JsonNode is) {
        require(
                !is.has("type") || (was.has("type") && values(is.path("type")).containsAll(values(was.path("type")))),
                where,
                "accepts fewer types");
        require(values(was.path("required")).containsAll(values(is.path("required"))), where, "requires another field");
        require(was.has("enum") || !is.has("enum"), where, "accepts only listed values");
        require(!is.has("not") || is.get("not").equals(was.get("not")), where, "has another `not`");
        require(
                was.path("additionalProperties").isBoolean()
                        || is.path("additionalProperties").asBoolean(true),
                where,
                "refuses unknown fields");
        require(
                !is.has("pattern")
                        || hasOnlyMoreAlternatives(
                                was.path("pattern").asText(), is.get("pattern").asText()),
                where,
                "has another pattern");
        UPPER_BOUNDS.forEach(bound -> bound(where, bound, was, is, 1));
        LOWER_BOUNDS.forEach(bound -> bound(where, bound, was, is, -1));
    }

    private void promises(String where, JsonNode was, JsonNode is) {
        require(
                !was.has("type") || (is.has("type") && values(was.path("type")).containsAll(values(is.path("type")))),
                where,
                "has another type");
        require(values(is.path("required")).containsAll(values(was.path("required"))), where, "may lack a field");
        require(
                !was.has("pattern")
                        || hasOnlyMoreAlternatives(
                                was.get("pattern").asText(), is.path("pattern").asText()),
                where,
                "has another pattern");
    }

    /** Tools that read JSON round large numbers, so bounds are compared with the precision of a double. */
    private void bound(String where, String bound, JsonNode was, JsonNode is, int outwards) {
        boolean isAsWide =
                outwards * (is.path(bound).asDouble() - was.path(bound).asDouble()) >= 0;
        require(!is.has(bound) || (was.has(bound) && isAsWide), where, "has a narrower " + bound);
    }

    /** An alternative is found again by its name or its type. */
    private void alternative(String where, JsonNode was, JsonNode choices, Side side) {
        List<JsonNode> alike = choices.valueStream()
                .filter(is -> is.path("$ref").equals(was.path("$ref"))
                        && is.path("type").equals(was.path("type")))
                .toList();
        if (require(!alike.isEmpty(), where, "has lost an alternative")) {
            schema(where, was, alike.contains(was) ? was : alike.getFirst(), side);
        }
    }

    private static boolean hasOnlyMoreAlternatives(String was, String is) {
        if (was.equals(GROUP_OF_ALTERNATIVES.matcher(is).replaceAll("$1"))) {
            return true;
        }
        List<String> known = List.of(was.split("[|()]", -1));
        return was.equals(ALTERNATIVE
                .matcher(is)
                .replaceAll(found -> known.contains(found.group(found.group(1) == null ? 2 : 1)) ? "$0" : ""));
    }

    private interface Comparison {
        void compare(String where, JsonNode was, JsonNode is);
    }

    /** Compares each field of a released object with the present one of its name. */
    private void each(String where, JsonNode was, JsonNode is, Comparison comparison) {
        was.properties().forEach(field -> {
            String name = (where + " " + field.getKey()).strip();
            if (require(is.has(field.getKey()), name, "is gone")) {
                comparison.compare(name, field.getValue(), is.get(field.getKey()));
            }
        });
    }

    private void same(String where, String keyword, JsonNode was, JsonNode is) {
        require(was.path(keyword).equals(is.path(keyword)), where, "has another " + keyword);
    }

    private boolean require(boolean holds, String where, String otherwise) {
        if (!holds) {
            breaks.add(where + " " + otherwise);
        }
        return holds;
    }

    /** The elements of an array, or a single value. */
    private static Set<JsonNode> values(JsonNode node) {
        return node.isValueNode() ? Set.of(node) : node.valueStream().collect(Collectors.toSet());
    }
}

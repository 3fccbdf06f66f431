package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Records the wallet's lists, searches, histories and statements, with all their pages. */
final class StoryReader {

    private static final List<String> TRANSFER_STATES = List.of(
            "requested", "reserved", "signed", "submitted", "mined", "final", "failed", "replaced", "expired", "lost");
    private static final List<String> RECEIVED_STATES = List.of("mined", "final", "orphaned");

    /** No list of the story has as many pages, unless its cursor is broken. */
    private static final int MAX_PAGES = 100;

    private final StoryRun run;
    private final StoryWallet wallet;
    private final List<String> assets;
    private final List<String> periods = new ArrayList<>();

    StoryReader(StoryRun run, StoryWallet wallet, List<String> assets) {
        this.run = run;
        this.wallet = wallet;
        this.assets = assets;
        String zone = "&zone=" + encoded(run.zone().getId());
        periods.add("from=" + run.today() + "&to=" + run.today() + zone);
        periods.add("from=" + run.today().plusDays(1) + "&to=" + run.today().plusDays(9) + zone);
    }

    /** Later searches also ask for the time before and after this moment. */
    void divideTime() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        periods.add("from=" + now.minus(Duration.ofHours(1)) + "&to=" + now);
        periods.add("from=" + now + "&to=" + now.plus(Duration.ofHours(1)));
    }

    private JsonNode record(String path) {
        JsonNode answer = wallet.http().get(path);
        run.transcript().add(path, answer);
        return answer;
    }

    void recordLists() {
        pages("/transfers?asset=all&payouts=true&", "before", "transfers");
        pages("/received?asset=all&", "before", "received");
    }

    void recordEverything() {
        long height = wallet.awaitBooks();
        recordPayments("transfers", TRANSFER_STATES);
        recordPayments("received", RECEIVED_STATES);
        pages("/wallets?", "after", "wallets");
        pages("/approvals?asset=all&", "before", "approvals");
        recordAudit();
        for (Party party : Party.ALL) {
            String path = wallet.path(party);
            recordBooks(path, "", height);
            record(path + "/incoming?asset=all");
            for (JsonNode account : record(path).path("accounts")) {
                pages(path + "/received?asset=all&account=" + account.path("index") + "&", "before", "received");
                pages(
                        path + "/statement?account=" + account.path("index") + "&" + periods.getFirst() + "&",
                        "after",
                        "rows");
            }
            recordPayouts(path);
            assets.forEach(asset -> recordBooks(path, "asset=" + asset + "&", height));
        }
        assets.forEach(this::recordAsset);
    }

    /** The last release has no entry for the confirmation of a restore, so the pages would differ after one. */
    private void recordAudit() {
        if (wallet.wasRestored()) {
            List<JsonNode> entries = wallet.http()
                    .get("/audit?limit=1000")
                    .required("entries")
                    .valueStream()
                    .filter(entry -> !entry.path("action").asText().equals("restore-confirmed"))
                    .toList();
            run.transcript().add("/audit", JsonNodeFactory.instance.arrayNode().addAll(entries));
        } else {
            pages("/audit?", "before", "entries");
        }
    }

    private void recordPayments(String list, List<String> states) {
        List<JsonNode> payments = pages("/" + list + "?asset=all&", "before", list);
        for (JsonNode payment : payments) {
            record("/wallets/%s/%s/%s"
                    .formatted(
                            payment.path("walletId").asText(),
                            list,
                            payment.path("id").asText()));
        }

        List<List<String>> filters = new ArrayList<>(List.of(
                states.stream().map(state -> "state=" + state).toList(),
                searches("counterparty", payments, "sender", "recipient", "holder"),
                searches("memo", payments, "memo"),
                periods));
        if (list.equals("transfers")) {
            filters.add(searches("idempotencyKey", payments, "idempotencyKey"));
            filters.add(List.of("payouts=true", "payouts=false"));
            periods.forEach(period -> pages("/transfers?asset=all&time=block&" + period + "&", "before", list));
        }
        search(list, filters);
    }

    /** Uses each filter alone, and then in a random wallet with random funds, and then together with another filter. */
    private void search(String list, List<List<String>> filters) {
        List<String> funds = new ArrayList<>(List.of("", "asset=all&"));
        assets.forEach(asset -> funds.add("asset=" + asset + "&"));
        List<String> scopes = Stream.concat(Stream.of(""), Party.ALL.stream().map(wallet::path))
                .flatMap(path -> funds.stream().map(fund -> path + "/" + list + "?" + fund))
                .toList();
        scopes.forEach(scope -> pages(scope, "before", list));
        for (List<String> values : filters) {
            List<List<String>> others =
                    filters.stream().filter(other -> !other.equals(values)).toList();
            for (String filter : values) {
                String alone = "/" + list + "?asset=all&" + filter + "&";
                pages(alone, "before", list);
                pages(run.oneOf(scopes) + filter + "&", "before", list);
                pages(alone + run.oneOf(run.oneOf(others)) + "&", "before", list);
            }
        }
    }

    /** One search for each value that the payments have in these fields. */
    private static List<String> searches(String parameter, List<JsonNode> payments, String... fields) {
        return Stream.of(fields)
                .flatMap(field -> payments.stream().flatMap(payment -> payment.findValuesAsText(field).stream()))
                .filter(value -> !value.isEmpty())
                .distinct()
                .map(value -> parameter + "=" + encoded(value))
                .toList();
    }

    private void recordPayouts(String path) {
        pages(path + "/payouts?", "before", "payouts");
        for (JsonNode payout : pages(path + "/payouts?asset=all&", "before", "payouts")) {
            pages(path + "/payouts/" + payout.path("id").asText() + "?", "from", "transfers");
        }
    }

    private void recordBooks(String path, String funds, long height) {
        String balance = path + "/balance?" + funds + "account=0";
        record(balance);
        record(balance + "&height=" + height / 2);
        for (String period : periods) {
            pages(path + "/statement?" + funds + period + "&", "after", "rows");
        }
        record(path + "/statement.csv?" + funds + periods.getFirst());
    }

    private void recordAsset(String asset) {
        String today = "from=" + run.today() + "&to=" + run.today();
        String shop = "shop=" + wallet.id(Party.SHOP);
        pages("/assets?", "after", "assets");
        pages("/assets/" + asset + "/shops?" + today + "&", "after", "shops");
        Party.ALL.forEach(party -> record(wallet.path(party) + "/assets?asset=" + asset));
        for (String format : List.of("", ".csv")) {
            record("/assets/" + asset + "/statement" + format + "?" + today);
            record(wallet.path(Party.SHOP) + "/settlement" + format + "?asset=" + asset + "&" + today);
        }
        String sales = "/sales?" + shop + "&asset=" + asset + "&";
        pages(sales + "dayBegins=5&", "before", "sales");
        for (JsonNode sale : pages(sales + "day=" + run.today() + "&", "before", "sales")) {
            record("/sales/" + sale.path("order").asText() + "?" + shop);
        }
    }

    /** Records all pages of a random size, and returns their entries. The query ends with {@code ?} or {@code &}. */
    private List<JsonNode> pages(String query, String cursor, String field) {
        String first = query + "limit=" + run.random().nextInt(2, 12);
        List<JsonNode> entries = new ArrayList<>();
        List<JsonNode> pages = new ArrayList<>();
        for (String path = first; path != null; ) {
            ObjectNode page = (ObjectNode) wallet.http().get(path);
            page.required(field).forEach(entries::add);
            pages.add(page.put(field, page.get(field).size()));
            assertThat(pages.size()).as("pages of %s", first).isLessThan(MAX_PAGES);
            path = page.hasNonNull("next")
                    ? first + "&" + cursor + "=" + encoded(page.get("next").asText())
                    : null;
        }
        if (field.equals("received")) {
            sortWithinTransactions(entries);
        }

        ObjectNode list = JsonNodeFactory.instance.objectNode();
        list.putArray(field).addAll(entries);
        // A search by the blocks' times may return short pages, whose sizes follow from times.
        if (!query.contains("time=block")) {
            list.putArray("pages").addAll(pages);
        }
        run.transcript().add(URLDecoder.decode(first, StandardCharsets.UTF_8), list);
        return entries;
    }

    /** The wallet lists the recipients of one transaction in the order of the payments' ids. */
    private static void sortWithinTransactions(List<JsonNode> received) {
        int start = 0;
        for (int end = 1; end <= received.size(); end++) {
            JsonNode transaction = received.get(start).path("transactionId");
            if (end == received.size() || !transaction.equals(received.get(end).get("transactionId"))) {
                received.subList(start, end)
                        .sort(Comparator.comparing(
                                payment -> payment.path("recipient").asText()));
                start = end;
            }
        }
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}

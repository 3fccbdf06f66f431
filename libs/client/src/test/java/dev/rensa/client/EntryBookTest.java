package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.answer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.event.RensaEvent;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Entry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryBookTest {

    private static final String TAKE = """
            {'id':'e1','kind':'take','symbol':'%s','quantity':'0','heldQuantity':'-2.4','netQuantity':'-2.4'}""";

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final Rensa rensa = wallet.client().build();

    @AfterEach
    void stop() {
        rensa.close();
        wallet.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RNS", "POINT"})
    void shouldReadAllPagesFromACursor(String symbol) {
        wallet.answers(
                answer(200, "{'entries':[],'next':'b'}"), answer(200, "{'entries':[" + TAKE.formatted(symbol) + "]}"));

        List<Entry> entries =
                rensa.entries().list(Where.any().cursor("a")).all().toList();

        assertThat(entries)
                .singleElement()
                .extracting(Entry::change, Entry::heldChange, Entry::netChange)
                .containsExactly(Quantity.of(0, symbol), Quantity.of("-2.4", symbol), Quantity.of("-2.4", symbol));
        assertThat(wallet.requests)
                .extracting(ScriptedWallet.Request::line)
                .containsExactly("GET /entries?after=a", "GET /entries?after=b");
    }

    @Test
    void shouldNameTheCoinWhenOnlyCoinsAreWanted() {
        wallet.answers(answer(200, "a table"));

        assertThat(rensa.entries().csv(Where.coins().kind("fee"))).asString().isEqualTo("a table");
        assertThat(wallet.requests.get(0).line()).isEqualTo("GET /entries.csv?kind=fee&asset=coins");
    }

    @Test
    void shouldFindTheEntryOfAnEvent() {
        assertThat(event("entry.final").entry()).map(Entry::netChange).contains(Quantity.of("-2.4", "RNS"));
        assertThat(event("entry.reversed").entry()).isPresent();
        assertThat(event("received.final").entry()).isEmpty();
    }

    private static RensaEvent event(String type) {
        return new RensaEvent(
                "1", JsonObject.parse(TAKE.formatted("RNS").replace('\'', '"')).with("type", type));
    }
}

package dev.rensa.service.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTableTest {

    @Test
    void shouldWriteWhatASpreadsheetReads() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CsvTable table = new CsvTable(out, "time", "memo", "amount", "fee", "balance", "height", "id");

        table.time(0, ZoneId.of("Asia/Tokyo")).text("珈琲, \"large\"\n");
        table.amount(-150_000_000, 8).amount(1, 8).amount(1_000, 0);
        table.number(7L).empty(1).endRow();
        table.flush();

        assertThat(out.toByteArray()).startsWith(0xef, 0xbb, 0xbf);
        assertThat(out.toString(StandardCharsets.UTF_8).substring(1).split("\r\n", -1))
                .containsExactly(
                        "time,memo,amount,fee,balance,height,id",
                        "1970-01-01 09:00:00,\"珈琲, \"\"large\"\"\n\",-1.5,0.00000001,1000,7,",
                        "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\t1", "\r1", " =1", "＝1"})
    void shouldNeutraliseAFormula(String text) {
        assertThat(CsvTable.quoted(text)).isEqualTo("\"'" + text + "\"");
    }
}

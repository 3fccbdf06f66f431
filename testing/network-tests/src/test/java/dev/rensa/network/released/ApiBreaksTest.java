package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the documents in {@code docs/openapi} with those of the last release. {@code OpenApiFilesIT} checks that
 * they are the services' own. The other tests change the released document of the wallet in one place. A place without
 * a leading slash is in its schemas.
 */
class ApiBreaksTest {

    private static final ReleasedData RELEASED = ReleasedData.LAST;

    @ParameterizedTest
    @ValueSource(strings = {"node", "wallet", "explorer"})
    void shouldFindNoBreakInThePresentDocument(String service) throws IOException {
        Path present = Path.of(System.getProperty("rensa.root"), "docs/openapi", service + ".json");

        assertThat(ApiBreaks.between(RELEASED.api(service), new ObjectMapper().readTree(present.toFile())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        /paths/~1webhooks                                 ;                         ; /webhooks is gone
        /paths/~1webhooks/post                            ;                         ; /webhooks post is gone
        /paths/~1webhooks/post/operationId                ; "add"                   ; has another operationId
        /paths/~1webhooks/post/responses/201              ;                         ; 201 is gone
        /paths/~1status/get/security                      ; [{"ApiKey": ["admin"]}] ; needs other credentials
        /paths/~1approvals/get/parameters/0/name          ; "other"                 ; is gone
        /paths/~1approvals/get/parameters/0/required      ; true                    ; is required
        /components/securitySchemes/ApiKey/name           ; "Key"                   ; has another name
        TransferView/properties/memo                      ;                         ; TransferView memo is gone
        TransferView/properties/fee/type                  ; ["integer", "null"]     ; TransferView fee has another type
        TransferView/required                             ; ["id"]                  ; TransferView may lack a field
        NewWebhook/required                               ; ["label", "types"]      ; requires another field
        NewWebhook/properties/types/items/type            ; "integer"               ; accepts fewer types
        NewWebhook/properties/url/maxLength               ; 100                     ; has a narrower maxLength
        NewWebhook/properties/url/pattern                 ; "^https"                ; has another pattern
        NewContact/properties/note/pattern                ; "^([a-z]*|more)$"       ; has another pattern
        NewKey/properties/role/enum                       ; ["admin"]               ; has lost a value
        NewWallet/properties/words/oneOf/0/enum           ; [24]                    ; has lost a value
        """)
    void shouldFindABreak(String place, @Nullable String value, String sentence) throws IOException {
        assertThat(breaksOf(place, value)).anyMatch(found -> found.endsWith(sentence));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        /paths/~1more                       ; {"get": {}}
        /paths/~1webhooks/post/summary      ; "Other words"
        TransferView/properties/more        ; {"type": "string"}
        NewWebhook/required                 ; ["url"]
        NewWebhook/properties/url/maxLength ; 4000
        NewFee/properties/fee/type          ; ["integer", "string"]
        NewContact/properties/note/pattern  ; "^([^\\\\x00]*|more)$"
        NewDrip/properties/coins/pattern    ; "^(all|[0-9]{1,10}|half|[1-8][0-9]{10})([.][0-9]{1,8})?$"
        """)
    void shouldPermitAnAddition(String place, String value) throws IOException {
        assertThat(breaksOf(place, value)).isEmpty();
    }

    private static List<String> breaksOf(String place, @Nullable String value) throws IOException {
        JsonNode released = RELEASED.api("wallet");
        JsonNode changed = released.deepCopy();
        JsonPointer pointer = JsonPointer.compile(place.startsWith("/") ? place : "/components/schemas/" + place);
        ObjectNode parent = (ObjectNode) changed.at(pointer.head());
        if (value == null) {
            parent.remove(pointer.last().getMatchingProperty());
        } else {
            parent.set(pointer.last().getMatchingProperty(), new ObjectMapper().readTree(value));
        }
        return ApiBreaks.between(released, changed);
    }
}

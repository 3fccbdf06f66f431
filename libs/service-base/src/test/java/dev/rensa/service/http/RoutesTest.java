package dev.rensa.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.route.Administrative;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutesTest {

    private final Routes routes = new Routes(List.of(Things.class, Pages.class, String.class));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /things           | GET, HEAD, OPTIONS
        /things/7         | DELETE, OPTIONS
        /things/7/        | DELETE, OPTIONS
        /things;a=b/7     | DELETE, OPTIONS
        /things/batch     | OPTIONS, POST
        /things/7/unknown | GET, HEAD, OPTIONS
        """)
    void shouldNameTheMethodsOfTheMostExactPath(String path, String allowed) {
        assertThat(routes.allowed(path)).isEqualTo(allowed);
    }

    @Test
    void shouldReadADeclarationFromAnInterface() {
        assertThat(routes.at("/things")).singleElement().satisfies(route -> {
            assertThat(route.query()).containsOnlyKeys("limit", "state");
            assertThat(route.produces()).containsExactly("application/json");
            assertThat(route.administrative()).isFalse();
        });
        assertThat(routes.at("/things/7")).singleElement().matches(Route::administrative);
    }

    @Test
    void shouldNotTakeAFallbackForAPath() {
        assertThat(routes.at("/anything")).isEmpty();
    }

    @Path("things")
    @Produces("application/json")
    interface ThingApi {
        @GET
        default void list(@QueryParam("state") String state, @QueryParam("limit") int limit) {}

        @DELETE
        @Path("{id}")
        @Administrative
        default void delete() {}

        @POST
        @Path("/batch")
        default void addAll() {}
    }

    static class Things implements ThingApi {}

    @Path("/")
    static class Pages {
        @GET
        @Path("{path: .+}")
        public void nothingHere() {}
    }
}

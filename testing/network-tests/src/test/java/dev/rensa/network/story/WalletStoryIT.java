package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.ServiceProgram;
import dev.rensa.network.released.ReleasedCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays one story with the last release and with this version, and compares all that a client of the wallet sees. It
 * needs a build of the release, so only {@code ./rensa test upgrade} runs it. Both transcripts stay in
 * {@code target/story}.
 *
 * <p>The story has two parts, because only miners reorganise their chain, and only validators have assets.
 */
@Tag("cluster")
class WalletStoryIT {

    private static final long SEED = Long.getLong("seed", System.nanoTime());

    /** The story begins around noon in this zone, so that no day ends during a run. */
    private final ZoneOffset zone =
            ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    private interface Part {
        void play(StoryRun run) throws IOException;
    }

    @Test
    void shouldShowTheSameCoinsOnSqlite() throws Exception {
        compare("coins", CoinStory::play, StoryRun.Database.SQLITE);
    }

    @Test
    void shouldShowTheSameCoinsOnPostgres() throws Exception {
        compare("coins", CoinStory::play, StoryRun.Database.POSTGRES);
    }

    @Test
    void shouldShowTheSameShopOnSqlite() throws Exception {
        compare("shop", ShopStory::play, StoryRun.Database.SQLITE);
    }

    @Test
    void shouldShowTheSameShopOnPostgres() throws Exception {
        compare("shop", ShopStory::play, StoryRun.Database.POSTGRES);
    }

    private void compare(String title, Part part, StoryRun.Database database) throws Exception {
        Path checkout = ReleasedCheckout.folder();
        String name = title + "-" + database.name().toLowerCase(Locale.ROOT);
        System.out.println("The story " + name + " has the seed " + SEED + ". Its logs are in " + home);

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Future<Transcript> released =
                    threads.submit(() -> play(name + "-released", part, database, ServiceProgram.in(checkout)));
            Future<Transcript> present =
                    threads.submit(() -> play(name + "-present", part, database, ServiceProgram.selected()));

            assertThat(present.get().firstDifferencesFrom(released.get()))
                    .as("differences between the files target/story/%s-*.txt, with -Dseed=%d", name, SEED)
                    .isEmpty();
        }
    }

    private Transcript play(String name, Part part, StoryRun.Database database, ServiceProgram program)
            throws IOException {
        Transcript transcript = new Transcript();
        try {
            part.play(new StoryRun(home.resolve(name), program, database, new Random(SEED), zone, transcript));
            return transcript;
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("The story " + name + " failed with -Dseed=" + SEED + ": " + e.getMessage(), e);
        } finally {
            transcript.write(Files.createDirectories(Path.of("target/story")).resolve(name + ".txt"));
        }
    }
}

package dev.rensa.wallet.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.BlockPostings;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random movements of an asset, beside a model that adds up all changes of unexpired lots. */
class LotBooksTest {

    private static final BlockHash NETWORK = BlockHash.fromHex("aa".repeat(32));
    private static final List<PublicKey> KEYS = Stream.of("11", "22", "33")
            .map(digits -> PublicKey.fromHex(digits.repeat(32)))
            .toList();
    private static final Map<PublicKey, Integer> OWN = Map.of(KEYS.get(0), 0, KEYS.get(1), 1);
    private static final AssetDefinition POINT =
            new AssetDefinition(KEYS.get(2), "POINT", "Point", 0, 540, 0, Set.of());
    private static final long HOUR = 3_600_000;
    private static final long START = POINT.startMillis(new Day(20_000));

    /** More than the books keep without entries. */
    private static final int BLOCKS = 1_200;

    private record Change(long atMillis, Day lastDay, long amount) {}

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<Change> model = new ArrayList<>();
    private final Map<List<Object>, Long> lots = new HashMap<>();

    @Test
    void shouldAddUpEveryPeriodPageByPage(@TempDir Path directory) {
        System.out.println("the movements are chosen with -Dseed=" + seed);
        BookStore store = new BookStore(TestDatabase.sqlite(directory).open());
        store.startOver(NETWORK);
        write(store);

        for (int i = 0; i < 20; i++) {
            long from = i == 0 ? BookPeriod.NO_START : START + random.nextInt(15) * 12L * HOUR;
            long until = i == 0 ? START + 999 * HOUR : from + random.nextInt(1, 8) * 12L * HOUR;
            List<StatementRow> rows = store.read(reader -> check(reader, from, until));
            if (i == 0) {
                assertThat(rows)
                        .extracting(row -> row.posting().kind().code())
                        .contains("issue", "transfer", "redeem", "reclaim", "expiry");
            }
        }
    }

    @Test
    void shouldWriteNothingAfterAnotherReplicaHasWritten(@TempDir Path directory) {
        BookStore store = new BookStore(TestDatabase.sqlite(directory).open());
        store.startOver(NETWORK);
        BookProgress seenByBoth = store.progress(NETWORK).orElseThrow();
        BookBlock first = new BookBlock(0, NETWORK, START);

        store.append(seenByBoth, List.of(first), List.of());
        store.rewind(seenByBoth, BookBlock.NONE);

        assertThat(store.progress(NETWORK).orElseThrow().tip()).isEqualTo(first);
    }

    private List<StatementRow> check(BookReader reader, long from, long until) {
        SubjectBooks books = new SubjectBooks(reader, OWN, POINT);
        BookBlock later = reader.firstBlockFrom(until).orElseThrow();
        BookEnd end = new BookEnd(Posting.firstPlace(later.height()), until, new FollowedBlock(0, NETWORK), true);
        List<StatementRow> rows = new ArrayList<>();
        long balance = modelBefore(from);
        StatementCursor after = null;
        do {
            StatementPage page = books.page(from, end, after, random.nextBoolean() ? 1 : 30);
            assertThat(page.opening()).isEqualTo(modelBefore(from));
            assertThat(page.closing()).isEqualTo(modelBefore(until));
            for (StatementRow row : page.rows()) {
                balance += row.posting().amount();
                assertThat(row.balance()).isEqualTo(balance);
                assertThat(row.atMillis()).isBetween(from, until - 1);
                rows.add(row);
            }
            after = page.next() == null
                    ? null
                    : StatementCursor.parse(page.next().toText()).orElseThrow();
        } while (after != null);
        assertThat(balance).isEqualTo(modelBefore(until));
        assertThat(rows).extracting(StatementRow::atMillis).isSorted();
        assertThat(books.exceeds(from, end, rows.size() - 1L)).isTrue();
        return rows;
    }

    private long modelBefore(long timeMillis) {
        return model.stream()
                .filter(change -> change.atMillis() < timeMillis)
                .filter(change -> change.lastDay().isNever() || POINT.endMillis(change.lastDay()) > timeMillis)
                .mapToLong(Change::amount)
                .sum();
    }

    /** A block every hour, every other one a millisecond earlier, so that some lie on both sides of midnight. */
    private void write(BookStore store) {
        List<BookBlock> blocks = new ArrayList<>();
        List<Posting> postings = new ArrayList<>();
        for (int height = 0; height < BLOCKS; height++) {
            long time = START + height * HOUR - random.nextInt(2);
            List<Transaction> transactions =
                    height < 200 && random.nextBoolean() ? List.of(transaction(time)) : List.of();
            BlockHeader header = new BlockHeader(
                    height,
                    NETWORK,
                    Block.transactionsRoot(transactions),
                    Hash.ZERO,
                    time,
                    DevelopmentGenesis.get().initialTarget(),
                    PublicKey.ZERO,
                    0);
            blocks.add(new BookBlock(height, header.hash(), time));
            BlockPostings.of(new Block(header, transactions), Amount.ZERO).stream()
                    .filter(posting -> OWN.containsKey(posting.book().account()))
                    .forEach(postings::add);
            if (height % 100 == 99) {
                store.append(store.progress(NETWORK).orElseThrow(), blocks, postings);
                blocks.clear();
                postings.clear();
            }
        }
    }

    private Transaction transaction(long time) {
        PublicKey sender = KEYS.get(random.nextInt(3));
        List<AssetOperation> operations =
                Stream.generate(() -> operation(sender, time)).limit(4).toList();
        return AssetBody.of(0, sender, time, operations).withSignature(Signature.of(new byte[64]));
    }

    private AssetOperation operation(PublicKey sender, long time) {
        int kind = random.nextInt(4);
        Day lastDay =
                random.nextInt(5) == 0 ? Day.NEVER : new Day(POINT.dayAt(time).number() + random.nextInt(3));
        PublicKey to = KEYS.get(random.nextInt(3));
        PublicKey from = kind == 3 ? KEYS.get(random.nextInt(3)) : sender;
        long held = lots.getOrDefault(List.of(from, lastDay), 0L);
        if (kind == 0 || held == 0) {
            change(to, time, lastDay, 100);
            return new AssetOperation.Issue(POINT.id(), to, lastDay, 100, "");
        }
        long amount = random.nextBoolean() ? held : 1;
        change(from, time, lastDay, -amount);
        if (kind == 1) {
            return new AssetOperation.Redeem(POINT.id(), to, lastDay, amount, "");
        }
        change(to, time, lastDay, amount);
        return kind == 2
                ? new AssetOperation.Send(POINT.id(), to, lastDay, amount, "")
                : new AssetOperation.Reclaim(POINT.id(), from, to, lastDay, amount, "");
    }

    private void change(PublicKey account, long time, Day lastDay, long amount) {
        lots.merge(List.of(account, lastDay), amount, Long::sum);
        if (OWN.containsKey(account)) {
            model.add(new Change(time, lastDay, amount));
        }
    }
}

package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that fail, on connections of a pool that switches auto-commit on again as the service's does. */
class DatabaseTest {

    private static final PublicKey KEY = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final AtomicBoolean failsToRollBack = new AtomicBoolean();
    private final AtomicBoolean isFull = new AtomicBoolean();
    private AgroalDataSource pool;
    private WalletDatabase database;
    private ContactStore contacts;

    @BeforeEach
    void open() throws SQLException {
        TestDatabase.create(directory);
        pool = pool(directory);
        database = new WalletDatabase(faulty(pool));
        contacts = new ContactStore(database);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWriteNothingOfWhatEndsInAnError(boolean rollbackFails) {
        failsToRollBack.set(rollbackFails);

        assertThatThrownBy(() -> database.inTransaction(() -> {
                    contacts.put(new Contact("half", KEY, "", true, 1));
                    throw new OutOfMemoryError("Java heap space");
                }))
                .isInstanceOf(OutOfMemoryError.class);

        failsToRollBack.set(false);
        assertThat(names()).isEmpty();
        contacts.put(new Contact("next", KEY, "", true, 1));
        assertThat(names()).containsExactly("next");
    }

    @Test
    void shouldWriteNothingOfWhatEndsInAnExceptionWhoseRollbackFails() {
        failsToRollBack.set(true);

        assertThatThrownBy(() -> database.inTransaction(() -> {
                    contacts.put(new Contact("half", KEY, "", true, 1));
                    throw new IllegalStateException("refused");
                }))
                .hasMessage("refused");

        failsToRollBack.set(false);
        assertThat(names()).isEmpty();
    }

    @Test
    void shouldWriteAgainAfterASnapshotThatEndsInAnError() {
        assertThatThrownBy(() -> database.snapshot(connection -> {
                    throw new OutOfMemoryError("Java heap space");
                }))
                .isInstanceOf(OutOfMemoryError.class);

        contacts.put(new Contact("next", KEY, "", true, 1));
        assertThat(names()).containsExactly("next");
    }

    @Test
    void shouldTellWhyNothingCanBeWrittenUntilItCan() {
        assertThat(database.whyNotWritable()).isEmpty();
        isFull.set(true);
        assertThatThrownBy(() -> contacts.put(new Contact("lost", KEY, "", true, 1)))
                .isInstanceOf(DatabaseException.class);

        assertThat(database.whyNotWritable()).contains("the disk is full");

        isFull.set(false);
        assertThat(database.whyNotWritable()).isEmpty();
        assertThat(names()).isEmpty();
    }

    @Test
    void shouldReuseStatementsWithoutTheirValuesRowsOrFailures() {
        WalletDatabase pooled = new WalletDatabase(pool);
        String insert = "INSERT INTO numbers (n) VALUES (?)";
        String select = "SELECT n FROM numbers WHERE n >= ? ORDER BY n";
        pooled.update("CREATE TABLE numbers (n INTEGER UNIQUE)");
        pooled.write(sql -> sql.batch(insert, List.of(1, 2), Sql::values));

        assertThatThrownBy(() -> pooled.write(sql -> sql.batch(insert, List.of(7, 1, 8), Sql::values)))
                .isInstanceOf(DatabaseException.class);
        pooled.write(sql -> sql.batch(insert, List.of(3), Sql::values));
        pooled.update(insert, 4);

        assertThat(pooled.number(select, 2)).isEqualTo(2);
        List<Long> nested = pooled.snapshot(sql -> sql.query(select, row -> sql.number(select, row.getLong(1)), 0));
        assertThat(nested).containsExactly(1L, 2L, 3L, 4L);
        // SQLite refuses this while any statement of the connection is in progress.
        assertThatCode(() -> TestDatabase.of(pool).copyTo(directory.resolve("copy")))
                .doesNotThrowAnyException();
    }

    private List<String> names() {
        return contacts.list().stream().map(Contact::name).toList();
    }

    private static AgroalDataSource pool(Path directory) throws SQLException {
        return AgroalDataSource.from(
                new AgroalDataSourceConfigurationSupplier()
                        .connectionPoolConfiguration(
                                pool -> pool.maxSize(1)
                                        .validateOnBorrow(true)
                                        .connectionValidator(
                                                AgroalConnectionPoolConfiguration.ConnectionValidator
                                                        .defaultValidator())
                                        .connectionFactoryConfiguration(
                                                factory -> factory.jdbcUrl(
                                                        "jdbc:sqlite:"
                                                                + directory.resolve("wallet.db")
                                                                + "?journal_mode=WAL&busy_timeout=1000&transaction_mode=IMMEDIATE&foreign_keys=true&jdbc.get_generated_keys=false"))));
    }

    /** The same pool, whose connections may fail to commit or to roll back. */
    private DataSource faulty(DataSource source) {
        return proxy(
                DataSource.class, source, connection -> proxy(Connection.class, (Connection) connection, same -> same));
    }

    private interface Change {
        Object of(Object result);
    }

    private <T> T proxy(Class<T> type, T target, Change change) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("rollback") && failsToRollBack.get()) {
                        throw new SQLException("the rollback failed");
                    }
                    if (method.getName().equals("commit") && isFull.get()) {
                        throw new SQLException("the disk is full");
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals("getConnection") ? change.of(result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}

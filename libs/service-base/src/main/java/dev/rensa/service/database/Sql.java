package dev.rensa.service.database;

import dev.rensa.protocol.crypto.Bytes32;
import java.sql.Connection;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;

/**
 * Runs statements on a connection that the caller owns. A parameter is a text, a whole number, bytes, a hash, a key or null. A
 * collection stands for its elements, as in {@code "id IN " + Sql.placeholders(ids.size())}.
 */
public final class Sql {

    /** Values per {@code IN} list, well below the limits of both databases. */
    public static final int MAX_LIST = 500;

    /** Rows that {@link #forEach} holds in memory. */
    private static final int FETCH_SIZE = 500;

    private final Connection connection;
    private final @Nullable StatementCache cache;

    public Sql(Connection connection) {
        this(connection, null);
    }

    Sql(Connection connection, @Nullable StatementCache cache) {
        this.connection = connection;
        this.cache = cache;
    }

    /** Maps one row. */
    @FunctionalInterface
    public interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Handles one row. */
    @FunctionalInterface
    public interface RowHandler {
        void handle(ResultSet row) throws SQLException;
    }

    /** Runs a statement that takes no parameters, such as a setting or a lock. */
    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the number of changed rows. */
    public int update(String sql, @Nullable Object... parameters) throws SQLException {
        return prepared(sql, statement -> {
            bind(statement, count(sql), values(parameters));
            return statement.executeUpdate();
        });
    }

    /** Like {@link #update}, but PostgreSQL plans the statement each time instead of storing a plan. */
    public int updateWithFreshPlan(String sql, @Nullable Object... parameters) throws SQLException {
        return prepared(sql, statement -> {
            planAfresh(statement);
            bind(statement, count(sql), values(parameters));
            return statement.executeUpdate();
        });
    }

    /** Runs a statement for each item, in their order. Returns the numbers of changed rows. */
    public <T> int[] batch(String sql, Collection<T> items, Function<T, List<@Nullable Object>> parameters)
            throws SQLException {
        if (items.isEmpty()) {
            return new int[0];
        }
        int count = count(sql);
        return prepared(sql, statement -> {
            for (T item : items) {
                bind(statement, count, parameters.apply(item));
                statement.addBatch();
            }
            return statement.executeBatch();
        });
    }

    public <T> List<T> query(String sql, RowMapper<T> mapper, @Nullable Object... parameters) throws SQLException {
        List<T> result = new ArrayList<>();
        read(sql, 0, row -> result.add(mapper.map(row)), parameters);
        return result;
    }

    /** Like {@link #query}, but PostgreSQL plans the statement each time instead of storing a plan. */
    public <T> List<T> queryWithFreshPlan(String sql, RowMapper<T> mapper, @Nullable Object... parameters)
            throws SQLException {
        List<T> result = new ArrayList<>();
        return prepared(sql, statement -> {
            planAfresh(statement);
            bind(statement, count(sql), values(parameters));
            handle(statement, row -> result.add(mapper.map(row)));
            return result;
        });
    }

    public <T> Optional<T> first(String sql, RowMapper<T> mapper, @Nullable Object... parameters) throws SQLException {
        return query(sql, mapper, parameters).stream().findFirst();
    }

    /** The first column of the first row; 0 if it is null or there is no row. */
    public long number(String sql, @Nullable Object... parameters) throws SQLException {
        return first(sql, row -> row.getLong(1), parameters).orElse(0L);
    }

    /** Reads a result that may not fit in memory. */
    public void forEach(String sql, RowHandler handler, @Nullable Object... parameters) throws SQLException {
        read(sql, FETCH_SIZE, handler, parameters);
    }

    /** The names of a table's columns, in their order. */
    public List<String> columns(String table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + table + " WHERE 1 = 0")) {
            ResultSetMetaData description = none.getMetaData();
            List<String> columns = new ArrayList<>();
            for (int i = 1; i <= description.getColumnCount(); i++) {
                columns.add(description.getColumnName(i));
            }
            return columns;
        }
    }

    /** The parameters of one row of a {@link #batch}. */
    public static List<@Nullable Object> values(@Nullable Object... values) {
        return Arrays.asList(values);
    }

    /** A parameter whose null has a type. PostgreSQL prepares a statement again when a parameter's type changes. */
    public static Object typed(@Nullable Object value, JDBCType type) {
        return value == null ? type : value;
    }

    /** Returns {@code (?, ?, ?)} for three values. */
    public static String placeholders(int count) {
        return "(" + String.join(", ", Collections.nCopies(count, "?")) + ")";
    }

    /** An INSERT of one row. The columns are separated by commas. */
    public static String insert(String table, String columns) {
        return "INSERT INTO " + table + " (" + columns + ") VALUES " + placeholders(columns.split(",", -1).length);
    }

    /** Splits values into parts that fit an {@code IN} list. */
    public static <T> List<List<T>> chunks(List<T> values) {
        return values.stream().gather(Gatherers.windowFixed(MAX_LIST)).toList();
    }

    /** Reads a number that may be null, which JDBC reads as zero. */
    public static @Nullable Long nullableLong(ResultSet row, String column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? null : value;
    }

    private void read(String sql, int fetchSize, RowHandler handler, @Nullable Object... parameters)
            throws SQLException {
        prepared(sql, statement -> {
            bind(statement, count(sql), values(parameters));
            statement.setFetchSize(fetchSize);
            handle(statement, handler);
            return true;
        });
    }

    private interface Use<T> {
        T of(PreparedStatement statement) throws SQLException;
    }

    /** A statement that has failed is never used again, because its state is unknown. */
    private <T> T prepared(String sql, Use<T> use) throws SQLException {
        if (cache == null) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                return use.of(statement);
            }
        }
        PreparedStatement statement = cache.take(sql);
        try {
            T result = use.of(statement);
            cache.giveBack(sql, statement);
            return result;
        } catch (Throwable e) {
            try (statement) {
                throw e;
            }
        }
    }

    private static void handle(PreparedStatement query, RowHandler handler) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                handler.handle(rows);
            }
        }
    }

    private static void planAfresh(PreparedStatement statement) throws SQLException {
        if (statement.isWrapperFor(PGStatement.class)) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(0);
        }
    }

    private static int count(String sql) {
        int count = 0;
        for (int at = sql.indexOf('?'); at >= 0; at = sql.indexOf('?', at + 1)) {
            count++;
        }
        return count;
    }

    /** Compares the numbers, because SQLite takes a missing parameter as null. */
    private static void bind(PreparedStatement statement, int count, Collection<?> parameters) throws SQLException {
        int bound = bindAfter(statement, 0, parameters);
        if (bound != count) {
            throw new IllegalArgumentException("the statement has " + count + " parameters, but got " + bound);
        }
    }

    /** Returns the index of the last parameter that is bound. */
    private static int bindAfter(PreparedStatement statement, int last, Collection<?> values) throws SQLException {
        int index = last;
        for (Object value : values) {
            switch (value) {
                case null -> statement.setNull(++index, Types.NULL);
                case String text -> statement.setString(++index, text);
                case Long number -> statement.setLong(++index, number);
                case Integer number -> statement.setInt(++index, number);
                case byte[] bytes -> statement.setBytes(++index, bytes);
                case Bytes32 fixed -> statement.setBytes(++index, fixed.toBytes());
                case String[] array -> statement.setObject(++index, array);
                case JDBCType type -> statement.setNull(++index, type.getVendorTypeNumber());
                case Collection<?> elements -> index = bindAfter(statement, index, elements);
                // SQLite would store the result of toString().
                default -> throw new IllegalArgumentException("not a parameter of SQL: " + value.getClass());
            }
        }
        return index;
    }
}

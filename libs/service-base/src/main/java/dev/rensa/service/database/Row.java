package dev.rensa.service.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A row of a query or in memory, so that one mapper reads both. */
public interface Row {

    @Nullable
    String optionalText(String column) throws SQLException;

    @Nullable
    Long optionalNumber(String column) throws SQLException;

    default String text(String column) throws SQLException {
        return Objects.requireNonNull(optionalText(column), column);
    }

    /** 0 for NULL. */
    default long number(String column) throws SQLException {
        return Objects.requireNonNullElse(optionalNumber(column), 0L);
    }

    default int integer(String column) throws SQLException {
        return Math.toIntExact(number(column));
    }

    /** The current row of a result. */
    static Row of(ResultSet result) {
        return new Row() {
            @Override
            public @Nullable String optionalText(String column) throws SQLException {
                return result.getString(column);
            }

            @Override
            public @Nullable Long optionalNumber(String column) throws SQLException {
                return Sql.nullableLong(result, column);
            }
        };
    }
}

package dev.rensa.service.database;

import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/**
 * PostgreSQL's driver, with the choice among the URL's servers left to {@link ServerList}. The driver alone gives all
 * servers one time limit together, so a silent first server leaves 1 ms for each of the others.
 */
public final class FailoverDriver extends Driver {

    @Override
    public @Nullable Connection connect(String url, @Nullable Properties given) throws SQLException {
        return url.startsWith("jdbc:postgresql:") ? ServerList.of(url).connect(settings(url, given)) : null;
    }

    static String urlOf(AgroalDataSource pool) {
        return pool.getConfiguration()
                .connectionPoolConfiguration()
                .connectionFactoryConfiguration()
                .jdbcUrl();
    }

    /** The properties that a pool gives to its driver. */
    static Properties propertiesOf(AgroalDataSource pool) {
        var settings = pool.getConfiguration().connectionPoolConfiguration().connectionFactoryConfiguration();
        Properties properties = new Properties();
        properties.putAll(settings.jdbcProperties());
        Stream.concat(Stream.ofNullable(settings.principal()), settings.credentials().stream())
                .flatMap(secret -> settings.securityProviders().stream()
                        .flatMap(provider -> Stream.ofNullable(provider.getSecurityProperties(secret))))
                .forEach(properties::putAll);
        return properties;
    }

    /** The given properties with the servers and options of the URL, which take precedence. */
    static Properties settings(String url, @Nullable Properties given) throws SQLException {
        Properties settings = parseURL(url, given);
        if (settings == null) {
            // The URL may have a password, so the message does not quote it.
            throw new SQLException(
                    "the database's URL is invalid. Write it as jdbc:postgresql://db1:5432,db2:5432/name");
        }
        return settings;
    }
}

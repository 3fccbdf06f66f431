package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.fixture.TestDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** Counts the calls for which a wallet waits for its database. */
final class JdbcCalls {

    /** A batch counts once. */
    final AtomicLong statements = new AtomicLong();

    final AtomicLong commits = new AtomicLong();

    private final AtomicLong rollbacks = new AtomicLong();

    /** Takes a database that has the schema already. */
    TestDatabase countedOn(DataSource source) {
        DataSource counting = (DataSource) counting(DataSource.class, source);
        return TestDatabase.migrated(counting, counting);
    }

    /** PostgreSQL's driver sends BEGIN with the first statement. */
    long roundTrips() {
        return statements.get() + commits.get() + rollbacks.get();
    }

    private Object counting(Class<?> type, Object real) {
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            if (method.getName().startsWith("execute")) {
                statements.incrementAndGet();
            } else if (method.getName().equals("commit")) {
                commits.incrementAndGet();
            } else if (method.getName().equals("rollback")) {
                rollbacks.incrementAndGet();
            }
            try {
                Object result = method.invoke(real, arguments);
                Class<?> returned = method.getReturnType();
                return returned == Connection.class || Statement.class.isAssignableFrom(returned)
                        ? counting(returned, result)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}

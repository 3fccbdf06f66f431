package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class DatabaseTransactionTest {

    private boolean dead;
    private boolean returned;

    @Test
    void shouldReturnAConnectionThatDiesAfterItsRollback() {
        Connection connection = dyingAfterRollback();
        DataSource pool = proxy(DataSource.class, (_, _, _) -> connection);
        SQLException failure = new SQLException("the work failed");

        assertThatThrownBy(() -> DatabaseTransaction.run(pool, _ -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(returned).as("returned to the pool").isTrue();
        assertThat(failure.getSuppressed()).isEmpty();
    }

    /** A pooled connection: closing returns it to the pool, also when it is dead. */
    private Connection dyingAfterRollback() {
        return proxy(Connection.class, (_, method, _) -> {
            String call = method.getName();
            if (call.equals("isClosed")) {
                return dead;
            }
            if (call.equals("close")) {
                returned = true;
            } else if (dead) {
                throw new SQLException("the connection is closed");
            } else if (call.equals("rollback")) {
                dead = true;
            }
            return null;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(DatabaseTransactionTest.class.getClassLoader(), new Class<?>[] {type}, calls));
    }
}

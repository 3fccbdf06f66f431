package dev.rensa.junit;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class a network with one validator, assets and a wallet service. Constructors, tests and their lifecycle
 * methods may have these parameters:
 *
 * <ul>
 *   <li>{@link RensaNetwork}: its clock and its URLs
 *   <li>{@link Rensa}: the client of its wallet service
 *   <li>{@link RensaWallet}: a new wallet with 1,000 coins for each such parameter
 * </ul>
 *
 * <p>When a test fails, the logs of node and wallet during that test are written to standard error.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(RensaExtension.class)
public @interface RensaTest {

    /**
     * Whether the class uses the one network of this JVM, with the symbols and the clock that other classes left. With
     * {@code false} it gets a network of its own, which takes some seconds.
     */
    boolean shared() default true;
}

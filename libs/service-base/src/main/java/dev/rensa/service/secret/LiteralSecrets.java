package dev.rensa.service.secret;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.io.Serial;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the dollar signs of keys, passwords and passphrases. SmallRye Config would read them as expressions, also in
 * environment variables. A secret that consists of one expression, such as <code>${DB_PASSWORD}</code>, stays a
 * reference: its text is not secret and must never become a key. So does a secret that names a variable which is set,
 * such as <code>prod-${KEY}</code>.
 */
// Expressions are expanded at LIBRARY + 300. A lower priority is closer to the sources.
@Priority(Priorities.LIBRARY + 290)
public final class LiteralSecrets implements ConfigSourceInterceptor {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Pattern SECRET = Pattern.compile("rensa\\..*(admin-key|hold-key|password|passphrase)");

    /** One expression with the name that it refers to, and perhaps a default. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w.-]+)(:.*)?}");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)[:}]");

    /** Asks for a setting without the protection. */
    private static final String EXPANDED = "expanded.";

    /** What a secret is if it is read as an expression; empty if it refers to a name without a value. */
    public static Optional<String> expanded(Config config, String name) {
        return config.getOptionalValue(EXPANDED + name, String.class);
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (name.startsWith(EXPANDED)) {
            return context.proceed(name.substring(EXPANDED.length()));
        }
        ConfigValue secret = context.proceed(name);
        if (secret == null
                || secret.getValue() == null
                || !Expressions.isEnabled()
                || !SECRET.matcher(name).matches()) {
            return secret;
        }
        Matcher reference = REFERENCE.matcher(secret.getValue());
        if (!reference.matches()
                && VARIABLE.matcher(secret.getValue()).results().anyMatch(it -> context.proceed(it.group(1)) != null)) {
            return secret;
        }
        ConfigValue source = reference.matches() ? context.proceed(reference.group(1)) : secret;
        if (source == null
                || source.getValue() == null
                || REFERENCE.matcher(source.getValue()).matches()) {
            return secret;
        }
        return secret.withValue(source.getValue().replace("$", "\\$"));
    }
}

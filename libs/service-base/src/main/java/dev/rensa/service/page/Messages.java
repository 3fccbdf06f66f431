package dev.rensa.service.page;

import io.quarkus.qute.Engine;
import io.quarkus.qute.EvalContext;
import io.quarkus.qute.NamespaceResolver;
import io.quarkus.qute.Template;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.qute.ValueResolver;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The texts of a service, from {@code messages/en.properties} and {@code messages/ja.properties}. A line is
 * {@code key=text} or {@code key(first,second)=text}. A template says {@code {msg:key}} or {@code {msg:key(1, 2)}},
 * and escapes the whole result.
 *
 * <p>Keep the instance in a static field of the service. A native program then reads the files while it is built, and
 * dev mode reads them again at each reload.
 */
public final class Messages implements NamespaceResolver {

    private final Map<Locale, Map<String, MessageText>> byLanguage = new HashMap<>();
    private final Map<MessageText, Template> parsed = new ConcurrentHashMap<>();

    /** Reads the files from the class path of a service's class. */
    public Messages(Class<?> service) {
        for (Locale language : PagePreferences.LANGUAGES) {
            byLanguage.put(language, read(service, "/messages/" + language.getLanguage() + ".properties"));
        }
    }

    /**
     * Returns a text with its arguments filled in. Nothing is escaped.
     *
     * @throws IllegalArgumentException if the language has no such key with this number of parameters
     */
    public String text(Locale language, String key, Object... arguments) {
        MessageText message = messages(language).get(key);
        if (message == null || message.parameters().size() != arguments.length) {
            throw new IllegalArgumentException("messages/%s.properties has no text %s with %s parameters."
                    .formatted(language.getLanguage(), key, arguments.length));
        }
        if (arguments.length == 0) {
            return message.text();
        }
        TemplateInstance instance =
                parsed.computeIfAbsent(message, Messages::parse).instance();
        for (int i = 0; i < arguments.length; i++) {
            instance.data(message.parameters().get(i), arguments[i]);
        }
        return instance.render();
    }

    /** All texts without parameters by their keys, for a page whose scripts choose among them. */
    public Map<String, String> plainTexts(Locale language) {
        Map<String, String> texts = new TreeMap<>();
        messages(language).forEach((key, message) -> {
            if (message.parameters().isEmpty()) {
                texts.put(key, message.text());
            }
        });
        return texts;
    }

    @Override
    public String getNamespace() {
        return "msg";
    }

    @Override
    public CompletionStage<Object> resolve(EvalContext context) {
        Locale language = (Locale) context.getAttribute(TemplateInstance.LOCALE);
        List<CompletableFuture<Object>> arguments = context.getParams().stream()
                .map(argument -> context.evaluate(argument).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(arguments.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> text(
                        language,
                        context.getName(),
                        arguments.stream().map(CompletableFuture::join).toArray()));
    }

    private Map<String, MessageText> messages(Locale language) {
        return Objects.requireNonNull(byLanguage.get(language), "The page's locale must be English or Japanese.");
    }

    /** A text may use Qute's sections, and {@code number.grouped} for separators between thousands. */
    private static Template parse(MessageText message) {
        ValueResolver grouped = ValueResolver.builder()
                .applyToBaseClass(Number.class)
                .applyToName("grouped")
                .resolveSync(number -> String.format(Locale.ROOT, "%,d", ((Number) number.getBase()).longValue()))
                .build();
        return Engine.builder().addDefaults().addValueResolver(grouped).build().parse(message.text());
    }

    private static Map<String, MessageText> read(Class<?> service, String file) {
        Properties lines = new Properties();
        try (InputStream bytes = Objects.requireNonNull(service.getResourceAsStream(file), file)) {
            lines.load(new InputStreamReader(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(file, e);
        }
        Map<String, MessageText> messages = new HashMap<>();
        for (String head : lines.stringPropertyNames()) {
            List<String> names = List.of(head.split("[(,)]"));
            messages.put(names.getFirst(), new MessageText(names.subList(1, names.size()), lines.getProperty(head)));
        }
        return messages;
    }
}

package dev.rensa.network.document;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The settings of a {@code @ConfigMapping} as a table in Markdown. The first paragraph of a method's Javadoc describes
 * its setting.
 *
 * <p>Quarkus' generator needs an annotation processor in the services' builds, and a run of Maven to compare its
 * result. The JDK's parser needs only the source file.
 */
final class SettingsTable {

    private static final Pattern CODE = Pattern.compile("\\{@code ([^}]*)}");

    private final Trees trees;
    private final CompilationUnitTree source;
    private final ClassTree mapping;

    private SettingsTable(Trees trees, CompilationUnitTree source) {
        this.trees = trees;
        this.source = source;
        this.mapping = (ClassTree) source.getTypeDecls().getFirst();
    }

    static String of(Path sourceFile) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            var task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(sourceFile));
            return new SettingsTable(
                            Trees.instance(task), task.parse().iterator().next())
                    .table();
        }
    }

    private String table() {
        String prefix = argument(mapping.getModifiers(), "ConfigMapping").orElseThrow();
        return rows(prefix, mapping)
                .collect(Collectors.joining("\n", "| setting | default | meaning |\n|---|---|---|\n", "\n"));
    }

    private Stream<String> rows(String prefix, ClassTree group) {
        Map<String, ClassTree> groups = nested(mapping)
                .collect(Collectors.toMap(type -> type.getSimpleName().toString(), type -> type));
        return members(group, MethodTree.class).flatMap(method -> {
            String name =
                    prefix + "." + argument(method.getModifiers(), "WithName").orElseGet(() -> withHyphens(method));
            ClassTree inner = groups.get(method.getReturnType().toString());
            return inner == null ? Stream.of(row(name, method)) : rows(name, inner);
        });
    }

    private String row(String name, MethodTree method) {
        String comment = trees.getDocComment(trees.getPath(source, method));
        if (comment == null) {
            throw new IllegalStateException(name + " has no Javadoc, which would describe it in the manual");
        }
        String paragraph = comment.split("<p>", 2)[0].strip().replaceAll("\\s+", " ");
        String key = method.getReturnType().toString().startsWith("Map<") ? ".\"NAME\"" : "";
        String byDefault = argument(method.getModifiers(), "WithDefault")
                .map(value -> "`" + value + "` ")
                .orElse("");
        return "| `" + name + key + "` | " + byDefault + "| "
                + CODE.matcher(paragraph).replaceAll("`$1`") + " |";
    }

    private static String withHyphens(MethodTree method) {
        return method.getName().toString().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static Stream<ClassTree> nested(ClassTree type) {
        return members(type, ClassTree.class).flatMap(inner -> Stream.concat(Stream.of(inner), nested(inner)));
    }

    private static <T extends Tree> Stream<T> members(ClassTree type, Class<T> kind) {
        List<? extends Tree> members = type.getMembers();
        return members.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The first argument of an annotation, which must be a literal. */
    private static Optional<String> argument(ModifiersTree modifiers, String annotation) {
        return modifiers.getAnnotations().stream()
                .filter(found -> found.getAnnotationType().toString().equals(annotation))
                .<Tree>map(found -> found.getArguments().getFirst())
                .map(argument -> argument instanceof AssignmentTree named ? named.getExpression() : argument)
                .map(value -> ((LiteralTree) value).getValue().toString())
                .findFirst();
    }
}

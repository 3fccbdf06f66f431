package dev.rensa.service.nativeimage;

import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeReflection;

/** Registers the classes that JSON, templates, settings and commands access by reflection. */
public final class ReflectionFeature implements Feature {

    /** Generated classes have an underscore or two dollar signs in their names. Quarkus registers those itself. */
    private static final Pattern OWN_CLASS = Pattern.compile("(dev/rensa(?:[/$][A-Za-z][A-Za-z0-9]*)+)\\.class");

    private static final Set<String> REFLECTIVE_ANNOTATIONS =
            Set.of("io.smallrye.config.ConfigMapping", "picocli.CommandLine$Command");

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        access.getApplicationClassPath().stream()
                .filter(Files::isRegularFile)
                .flatMap(jar -> ownClasses(jar).stream())
                .map(access::findClassByName)
                // A class cannot be loaded if it needs a library that this service does not have.
                .filter(type -> type != null && isReflective(type))
                .forEach(ReflectionFeature::register);
    }

    /** Whether a library may access a class by reflection. */
    static boolean isReflective(Class<?> type) {
        return type.isRecord()
                || type.isEnum()
                || JsonDeserializer.class.isAssignableFrom(type)
                || Stream.of(type.getNestHost().getAnnotations())
                        .map(Annotation::annotationType)
                        .anyMatch(annotation -> REFLECTIVE_ANNOTATIONS.contains(annotation.getName()));
    }

    private static List<String> ownClasses(Path jar) {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            return file.stream()
                    .map(ZipEntry::getName)
                    .map(OWN_CLASS::matcher)
                    .filter(Matcher::matches)
                    .map(name -> name.group(1).replace('/', '.'))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void register(Class<?> type) {
        RuntimeReflection.register(type);
        RuntimeReflection.registerAllMethods(type);
        RuntimeReflection.registerAllDeclaredMethods(type);
        RuntimeReflection.registerAllDeclaredConstructors(type);
        RuntimeReflection.registerAllDeclaredFields(type);
        RuntimeReflection.registerAllRecordComponents(type);
        RuntimeReflection.register(type.getDeclaredConstructors());
        RuntimeReflection.register(type.getDeclaredMethods());
        RuntimeReflection.register(type.getDeclaredFields());
    }
}

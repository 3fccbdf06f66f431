package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.Rensa;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that was written for a released library or extension still compiles and links. */
class ReleasedLibraryTest {

    private static final Path MODULE = Path.of(System.getProperty("rensa.root"), "testing/network-tests");
    private static final String LISTING = "library-api.txt";

    @Test
    void shouldKeepEveryReleasedSignature() throws IOException {
        List<String> current = LibrarySignatures.ofTheLibrary();
        // A release copies this file to its folder.
        Files.write(MODULE.resolve("target").resolve(LISTING), current);

        List<String> broken = new ArrayList<>(released());
        broken.removeAll(Set.copyOf(current));

        assertThat(broken)
                .as("released signatures that testing/network-tests/target/%s lacks", LISTING)
                .isEmpty();
    }

    @Test
    void shouldExportEveryReleasedPackage() throws IOException, URISyntaxException {
        Path library = Path.of(
                Rensa.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ModuleDescriptor module =
                ModuleFinder.of(library).find("dev.rensa.client").orElseThrow().descriptor();

        assertThat(module.exports())
                .filteredOn(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source)
                .containsAll(released().stream()
                        .filter(line -> line.startsWith("dev.rensa.client."))
                        .map(line -> line.substring(0, line.lastIndexOf('.', line.indexOf(':'))))
                        .distinct()
                        .toList());
    }

    @Test
    void shouldTellAnAdditionFromABreak() {
        List<String> before = LibrarySignatures.of(Before.class);

        assertThat(LibrarySignatures.of(WithDefault.class)).containsAll(before);
        assertThat(LibrarySignatures.of(WithAbstract.class).containsAll(before)).isFalse();
        assertThat(LibrarySignatures.of(WithOtherElements.class).containsAll(before))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(classes = {GainsAMethodOfTheJdk.class, GainsAProtectedMethod.class})
    void shouldSeeAnInheritedAbstractMethod(Class<?> changed) {
        assertThat(LibrarySignatures.of(changed).containsAll(LibrarySignatures.of(Base.class)))
                .isFalse();
    }

    @Test
    void shouldListHowAnAnnotationCanBeUsed() {
        assertThat(LibrarySignatures.of(Marker.class))
                .contains("can annotate TYPE", "has retention RUNTIME", "is inherited", "sizes() defaults to [1, 2]")
                .doesNotContain("can annotate FIELD");
        assertThat(LibrarySignatures.of(PlainMarker.class))
                .contains("can annotate TYPE", "can annotate FIELD", "has retention CLASS", "is not inherited");
    }

    private static List<String> released() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> releases = Files.list(MODULE.resolve("src/test/resources/released"))) {
            for (Path listing : releases.map(release -> release.resolve(LISTING))
                    .filter(Files::exists)
                    .toList()) {
                lines.addAll(Files.readAllLines(listing));
            }
        }
        assertThat(lines).isNotEmpty();
        return lines;
    }

    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @Inherited
    @interface Marker {
        int[] sizes() default {1, 2};
    }

    @interface PlainMarker {}

    public abstract static class Base {}

    public abstract static class GainsAMethodOfTheJdk implements Runnable {}

    public abstract static class GainsAProtectedMethod extends ClassValue<String> {}

    interface Before {
        List<String> names();
    }

    interface WithDefault {
        List<String> names();

        default int count() {
            return 0;
        }
    }

    interface WithAbstract {
        List<String> names();

        int count();
    }

    interface WithOtherElements {
        List<Integer> names();
    }
}

package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Links between documents lead to pages and headings that exist. So do those in messages, alerts, the chart and
 * comments, which name a page by its path from the root.
 */
class DocumentLinksTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    /** Folders that builds and runs create. */
    private static final Set<String> CREATED = Set.of("target", ".git", ".rensa", "node_modules", "data");

    /** Files of earlier releases name the pages of their time. */
    private static final Path RELEASED = ROOT.resolve("testing/network-tests/src/test/resources/released");

    private static final Pattern SOURCE =
            Pattern.compile(".*\\.(java|md|sh|yaml|yml|xml|json|properties|conf|js|py|html|txt|tpl)");
    private static final Pattern NAMED_PAGE = Pattern.compile("\\bdocs/[a-z/.-]+\\.md\\b(#[\\p{L}\\p{N}_-]+)?");
    private static final Pattern ELSEWHERE = Pattern.compile("[a-z]+:.*");

    @Test
    void shouldLinkToFilesAndHeadingsThatExist() throws IOException {
        List<Path> documents = documents();

        assertThat(documents).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/internals/protocol.md"));
        assertThat(documents.stream().map(Markdown::read).flatMap(DocumentLinksTest::brokenLinks))
                .isEmpty();
    }

    @Test
    void shouldNamePagesAndHeadingsThatExistInMessagesAlertsAndNotes() throws IOException {
        List<Path> naming = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Path file : files().filter(DocumentLinksTest::isSource).toList()) {
            for (MatchResult page :
                    NAMED_PAGE.matcher(Files.readString(file)).results().toList()) {
                naming.add(file);
                if (!leadsSomewhere(ROOT.resolve("README.md"), page.group())) {
                    missing.add(ROOT.relativize(file) + " names " + page.group());
                }
            }
        }

        assertThat(missing).isEmpty();
        assertThat(naming)
                .contains(
                        ROOT.resolve("rensa"),
                        ROOT.resolve("helm/rensa/files/alerts.yaml"),
                        ROOT.resolve("helm/rensa/templates/NOTES.txt"));
    }

    @Test
    void shouldListEveryPageInTheIndex() throws IOException {
        Path index = ROOT.resolve("docs/README.md");
        List<Path> pages = files().filter(file -> file.startsWith(index.getParent()) && !file.equals(index))
                .filter(file -> file.toString().endsWith(".md"))
                .toList();

        assertThat(Markdown.read(index).links().stream().map(index::resolveSibling))
                .containsAll(pages);
    }

    /** The scripts in {@code .ci} and {@code rensa} have no extension. */
    private static boolean isSource(Path file) {
        boolean script = file.startsWith(ROOT.resolve(".ci")) || file.equals(ROOT.resolve("rensa"));
        return !file.startsWith(RELEASED)
                && (script || SOURCE.matcher(file.getFileName().toString()).matches());
    }

    private static Stream<String> brokenLinks(Markdown document) {
        return document.links().stream()
                .filter(link -> !ELSEWHERE.matcher(link).matches() && !leadsSomewhere(document.file(), link))
                .map(link -> ROOT.relativize(document.file()) + " links to " + link);
    }

    private static boolean leadsSomewhere(Path document, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty()
                ? document
                : document.resolveSibling(parts[0]).normalize();
        return Files.exists(target)
                && (parts.length == 1 || Markdown.read(target).anchors().contains(parts[1]));
    }

    static List<Path> documents() throws IOException {
        return files().filter(file -> file.toString().endsWith(".md")).toList();
    }

    private static Stream<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return CREATED.contains(folder.getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files.stream();
    }
}

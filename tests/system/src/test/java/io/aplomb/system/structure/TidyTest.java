package io.aplomb.system.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Enforces the rules of CONTRIBUTING.md that can be checked on the source text. The search strings
 * are split so that this file does not match them.
 */
@RunsConcurrently
class TidyTest {
    private static final Pattern UNFINISHED =
            Pattern.compile("\\b(" + "TO" + "DO|FIX" + "ME|XX" + "X)\\b");
    private static final Pattern SWITCHED_OFF = Pattern.compile("@(" + "Disabled|Ign" + "ore)\\b");
    private static final Pattern SLEEP = Pattern.compile("Thread\\.sle" + "ep\\(");
    private static final Pattern ASSERT_KEYWORD = Pattern.compile("^\\s*assert [^=]*;");
    private static final Pattern DUMPING_GROUND =
            Pattern.compile(
                    "\\b(class|record|interface|enum) \\w*(Util|Utils|(?<!Key|Trust)Manager|Helper|Common)\\b");
    private static final Pattern REGISTRY_HOST =
            Pattern.compile(
                    "repo1?\\.maven\\.(apache\\.)?o"
                            + "rg|registry\\.npmjs\\.o"
                            + "rg|files\\.pythonhosted\\.o"
                            + "rg|pypi\\.o"
                            + "rg|docker\\.i"
                            + "o\\b|ghcr\\.i"
                            + "o\\b|quay\\.i"
                            + "o\\b");
    private static final Pattern MACHINE_PATH =
            Pattern.compile("/wo" + "rk/|/tm" + "p/h/|/ro" + "ot/");

    @Test
    void sources_containNothingUnfinishedOrDisabled() {
        assertThat(linesOf(TidyTest::isSource, UNFINISHED, "TO" + "DO", "FIX" + "ME", "XX" + "X"))
                .isEmpty();
        assertThat(linesOf(TidyTest::isJava, SWITCHED_OFF, "@D", "@I")).isEmpty();
    }

    @Test
    void tests_waitForEventsAndNeverForTime() {
        assertThat(
                        linesOf(
                                path -> isJava(path) && path.toString().contains("src/test/"),
                                SLEEP,
                                "Thread.s"))
                .isEmpty();
    }

    @Test
    void mainCode_checksInvariantsAlways() {
        assertThat(
                        linesOf(
                                path -> isJava(path) && path.toString().contains("src/main/"),
                                ASSERT_KEYWORD,
                                "assert "))
                .isEmpty();
    }

    @Test
    void mainCode_comparesWithNoDatabaseEngine() {
        assertThat(
                        linesOf(
                                path -> isJava(path) && path.toString().contains("src/main/"),
                                Pattern.compile("[=!]= Engine\\.[A-Z]+\\b"),
                                "= Engine."))
                .as("use a property of the engine, or a switch")
                .isEmpty();
    }

    @Test
    void types_areNamedForWhatTheyAre() {
        assertThat(linesOf(TidyTest::isJava, DUMPING_GROUND, "Util", "Manager", "Helper", "Common"))
                .isEmpty();
    }

    @Test
    void files_nameNoRegistryAndNoMachine() {
        assertThat(linesOf(TidyTest::isText, REGISTRY_HOST, ".org", ".io")).isEmpty();
        assertThat(linesOf(TidyTest::isText, MACHINE_PATH, "rk/", "p/h/", "ot/")).isEmpty();
    }

    @Test
    void lines_haveNoTrailingWhitespace() {
        Predicate<Path> files = path -> isSource(path) || path.toString().endsWith(".md");
        assertThat(linesOf(files, Pattern.compile(" $|[\\t\\r]"), " \n", "\t", "\r")).isEmpty();
        List<Path> unended = new ArrayList<>();
        for (Path path : ProjectDirectory.files()) {
            if (files.test(path) && !read(path).endsWith("\n")) {
                unended.add(path);
            }
        }
        assertThat(unended).as("files without a line end at their end").isEmpty();
    }

    @Test
    void packages_ofMainCode_areNullMarked() {
        var directories = new TreeSet<Path>();
        var marked = new TreeSet<Path>();
        for (Path path : ProjectDirectory.files()) {
            // The annotation on a package of a library would also apply to the library's classes.
            if (isJava(path) && path.toString().contains("src/main/java/io/aplomb/")) {
                directories.add(path.getParent());
                if (path.endsWith("package-info.java") && read(path).contains("@NullMarked")) {
                    marked.add(path.getParent());
                }
            }
        }
        assertThat(directories).isNotEmpty();
        directories.removeAll(marked);
        assertThat(directories).as("packages without a @NullMarked package-info.java").isEmpty();
    }

    /**
     * Returns the matching lines.
     *
     * @param fragments texts of which each match has at least one; searching for them first is much
     *     faster
     */
    private static List<String> linesOf(
            Predicate<Path> files, Pattern pattern, String... fragments) {
        List<String> found = new ArrayList<>();
        for (Path path : ProjectDirectory.files()) {
            if (!files.test(path)) {
                continue;
            }
            String text = read(path);
            if (Stream.of(fragments).noneMatch(text::contains)) {
                continue;
            }
            int number = 0;
            for (String line : text.split("\n", -1)) {
                number++;
                if (pattern.matcher(line).find()) {
                    found.add(path + ":" + number + ": " + line.strip());
                }
            }
        }
        return found;
    }

    private static boolean isJava(Path path) {
        return path.toString().endsWith(".java");
    }

    private static boolean isSource(Path path) {
        String name = path.toString();
        return isJava(path)
                || name.endsWith(".sh")
                || name.endsWith(".xml")
                || List.of("aplomb", "mvnw", ".ci/run", ".ci/setup").contains(name);
    }

    /**
     * Returns whether the file is handwritten. Fixtures recorded from other programs are exempt.
     */
    private static boolean isText(Path path) {
        String name = path.toString();
        return isSource(path)
                || name.endsWith(".md")
                || name.endsWith(".properties")
                || name.endsWith(".txt");
    }

    private static String read(Path path) {
        try {
            return Files.readString(
                    ProjectDirectory.root().resolve(path), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.rpc.Json;
import io.aplomb.platform.release.Archive;
import io.aplomb.storage.restic.Repository;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which local files become part of a release. */
class IgnoredFilesTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    x | .git/HEAD | false
                    x | vendor/a/.git | false
                    x | .github/a | true
                    *.log | a/b/.c.log | false
                    *.log | c.logs | true
                    *.log;!keep.log | a/keep.log | true
                    /tmp | tmp/a | false
                    /tmp | a/tmp | true
                    log/ | a/log/b | false
                    log/ | log | true
                    log/;!log/a | log/a | false
                    log/*;!log/a | log/a | true
                    a/*.c | a/b/c.c | true
                    a/**/c | a/c | false
                    a/**/c | a/b/b/c | false
                    a/** | a/b/c | false
                    /a**c | a/c | true
                    *.py[cod] | a.pyc | false
                    [^a] | a | true
                    {a,b} | a | true
                    x;#a | #a | true
                    \\#a | #a | false
                    * | .gitignore | true
                    """)
    void file_isCopiedUnlessAPatternNamesIt(String patterns, String file, boolean copied)
            throws IOException {
        write(file, "");
        write(".gitignore", patterns.replace(";", " \r\n"));

        assertThat(Files.exists(bundled().tree("app").path().resolve(file))).isEqualTo(copied);
    }

    @Test
    void ownIgnoreFile_replacesThatOfGit_andEndsTheWarnings() throws IOException {
        write(".env", "");
        write("vendor/a", "");
        write(".gitignore", "vendor");
        assertThat(source().warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("contains app/.env"),
                        second -> assertThat(second).contains("keeps app/vendor out"));

        write(".aplombignore", ".env");

        assertThat(source().warnings()).isEmpty();
        Source bundle = bundled();
        assertThat(bundle.tree("app").path().resolve("vendor/a")).exists();
        assertThat(digest(bundle)).isEqualTo(digest(source()));
    }

    @Test
    @SystemTest
    void inAWorkingTree_gitDecides_unlessItTracksNothingThere() throws Exception {
        for (String name :
                List.of("dump.sql", "schema.sql", "new.php", "sub/cache/a", "lib/tracked")) {
            write(name, "");
        }
        write("../.gitignore", "*.sql");
        write(".gitignore", "lib");
        write("sub/.gitignore", "cache");
        git("init");
        assertThat(released()).contains("dump.sql", "sub/cache/a").doesNotContain("lib/tracked");

        git("add", "--force", "app/schema.sql", "app/lib/tracked");
        write("lib/untracked", "");

        assertThat(released())
                .contains("schema.sql", "new.php", "lib/tracked")
                .doesNotContain("dump.sql", "sub/cache/a", "lib/untracked");

        write("../.git/config", "[unfinished");
        assertThatThrownBy(this::released)
                .hasMessageContaining("Git cannot list the ignored files");
    }

    private void git(String... arguments) throws Exception {
        ProcessBuilder git =
                new ProcessBuilder(RequiredTool.path("git").toString(), "-C", directory.toString());
        git.command().addAll(List.of(arguments));
        assertThat(git.start().waitFor()).isZero();
    }

    private List<String> released() throws IOException {
        return source().files("app").entries().stream()
                .map(entry -> entry.path().replaceFirst("app/?", ""))
                .toList();
    }

    @Test
    void keyOfTheBackups_isNeverReleased() throws IOException {
        String key = Json.write(new Repository("backups", "/backups", "secret", "", ""));
        write("backups.txt", key);
        write("deploy/Backup-Key.txt", key);
        write("jwt.key", "the application's own");
        write("package.json", "{\"name\": \"site\"}");

        assertThat(released()).containsExactly("", "deploy", "jwt.key", "package.json");
        assertThat(bundled().tree("app").path().resolve("backups.txt")).doesNotExist();
    }

    @Test
    void bundleOfAnEarlierVersion_keepsItsIgnoredFiles() throws IOException {
        write(".gitignore", "vendor");
        Source bundle = bundled();
        Files.createFile(bundle.tree("app").path().resolve("vendor"));

        assertThat(digest(Source.readUnpacked(directory.resolve("bundle.d"))))
                .isNotEqualTo(digest(source()));
    }

    @Test
    void ignoreFileThatIsALink_isNotRead() throws IOException {
        write("a", "");
        Files.createSymbolicLink(directory.resolve("app/.gitignore"), Path.of("/etc/passwd"));

        assertThatThrownBy(() -> digest(source())).hasMessageContaining("must be a regular file");
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve("app").resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }

    private Source source() throws IOException {
        String yaml =
                """
                name: site
                machines: {a: 192.0.2.1, b: 192.0.2.2}
                entry: {address: 192.0.2.100}
                applications: {web: {on: a, files: app, command: ./run}}
                """;
        return Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
    }

    private Source bundled() throws IOException {
        Path bundle = directory.resolve("bundle");
        try (OutputStream out = Files.newOutputStream(bundle)) {
            source().writeBundle(out);
        }
        return Source.readBundle(bundle);
    }

    private static String digest(Source source) throws IOException {
        return Archive.of(source.files("app"), "root").manifest().digest();
    }
}

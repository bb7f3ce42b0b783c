package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.model.Platform;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which databases the applications get when their number changes. */
class KeptDatabasesTest {
    private static final String WEB = "web: {on: [n1, n2], files: web, command: ./server}";
    private static final String BLOG = "\n  blog: {on: n1, command: ./blog, port: 81, path: /blog}";
    private static final String TWO = FakePlatform.FILE.replace(WEB, WEB + BLOG);

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                WEB,
                "web:\n    # the shop\n    on: [n1, n2]\n    files: web\n    command: ./server"
            })
    void secondApplication_leavesTheFirstItsDatabase_alsoInARollback(String web) throws Exception {
        FakePlatform platform = new FakePlatform(directory);
        String two = TWO.replace(WEB, web);
        assertThat(platform.apply(two))
                .contains("create the database blog and its owner")
                .noneMatch(step -> step.contains("web"));
        platform.assertConverged(two);

        platform.release("2");
        platform.apply(two);
        new Rollout(platform.cluster, "web", _ -> {}).rollBack(Optional.empty());
        assertThat(platform.cluster.configuration())
                .contains("DATABASE_NAME=portal")
                .doesNotContain("DATABASE_NAME=web");
    }

    @Test
    void applicationThatRemains_keepsItsOwnDatabase() throws Exception {
        FakePlatform platform = new FakePlatform(directory, TWO);
        platform.assertConverged(TWO);
        platform.confirmed.add("application:blog");

        assertThat(platform.apply(FakePlatform.FILE)).noneMatch(step -> step.contains("web"));
    }

    @Test
    void databaseThatTheFileNames_stillNeedsConfirmation() throws Exception {
        FakePlatform platform = new FakePlatform(directory);

        assertThatThrownBy(() -> platform.apply(TWO.replace("web: {", "web: {database: web, ")))
                .hasMessageContaining("--confirm database:web");
    }

    @Test
    void bundleForTheBackups_namesTheDatabase() throws Exception {
        FakePlatform platform = new FakePlatform(directory);
        Path file = Files.writeString(directory.resolve("platform.yaml"), TWO);
        Path bundle = directory.resolve("bundle");
        try (OutputStream out = Files.newOutputStream(bundle)) {
            Source.read(file.toString()).keeping(platform.cluster, Set.of()).writeBundle(out);
        }

        Platform restored = Source.readBundle(bundle).contents().main();
        assertThat(restored.databases()).containsExactly("portal", "blog");
        assertThat(file).hasContent(TWO);
    }
}

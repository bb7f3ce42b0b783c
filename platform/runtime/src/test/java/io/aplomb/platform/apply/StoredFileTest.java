package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a file which 1.0.0-rc3 has accepted still opens, although {@code plan} refuses it. */
class StoredFileTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12}
            entry: {address: 192.0.2.100}
            applications:
              web:
                on: [n1, n2]
                command: server --token {secret:token}
                environment:
                  BOLD: "\\e[1m"
                  TAG: !abc
                  ANCHOR: &abc
                workers:
                  mail: "send\\u00A0all"
              api: {on: n1, command: api, path: /api, environment: {LIST: a,b}}
            alerts: {webhook: "https://example.org/a|b"}
            """;

    @TempDir Path directory;

    /** Writes the file where an unpacked bundle has it. */
    private String store(String text) throws IOException {
        Path place = Files.createDirectory(directory.resolve("platform"));
        return Files.writeString(place.resolve("platform.yaml"), text).toString();
    }

    private static void assertWhole(Desired desired) {
        assertThat(desired.commands().toString())
                .contains("--token {secret:token}", "BOLD=", "\u001B[1m", "TAG=", "ANCHOR=")
                .contains("send\u00A0all", "LIST=a", "b=");
        assertThat(desired.platform().alerts().webhooks())
                .containsExactly("https://example.org/a|b");
    }

    @Test
    void bundle_opensWhole() throws IOException {
        store(FILE);

        Source source = Source.readUnpacked(directory);

        assertWhole(source.compile(source.contents().main()));
    }

    @Test
    void revision_opensWhole() {
        LocalFiles none = new LocalFiles(Set.of(), Map.of());
        Revision revision = new Revision("root@n1:/p.yaml", 1, FILE, none, Optional.empty());

        assertWhole(revision.compile("n1").orElseThrow());
        assertThat(new Origin("root@n1", "", FILE, none).section("web")).contains("TAG: !abc");
    }

    @Test
    void file_namesItsMachines() throws IOException {
        assertThat(Source.describe(store(FILE)).main().nodes()).containsExactly("n1", "n2");
    }

    @Test
    void fileToPlan_isRefusedForEachSlip() throws IOException {
        String file = store(FILE);

        assertThatIOException().isThrownBy(Source.readUnpacked(directory)::checked);
        assertThatIOException()
                .isThrownBy(() -> Source.read(file))
                .withMessageContainingAll(
                        "cannot have a secret",
                        "U+001B",
                        "begins with '!'",
                        "begins with '&'",
                        "the name of the program has an invisible character",
                        "'b' has no value",
                        "this is not a URL");
    }

    @Test
    void bundleThatTheCompiledCheckRefuses_compiles() throws IOException {
        String file =
                store(
                        """
                        name: shop
                        machines: {n1: 192.0.2.11}
                        entry: {address: 192.0.2.100}
                        applications:
                          web: {on: n1, command: a}
                          api: {on: n1, command: a, path: /api, workers: {w: "echo %s"}}
                        """
                                .formatted("''".repeat(20_000)));
        Source stored = Source.readUnpacked(directory);
        Platform site = stored.contents().main();

        assertThat(stored.compile(site).resources()).contains("api.worker-w.n1");
        assertThatIOException()
                .isThrownBy(() -> Source.read(file).compile(site))
                .withMessageContaining("the machines could not run shop");
    }
}

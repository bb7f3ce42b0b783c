package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A platform file in a directory, which is applied to a {@link FakeCluster}. */
final class FakePlatform {
    static final String FILE =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, w: 192.0.2.14}
            witness: w
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], files: web, command: ./server}
            database: {engine: postgresql, on: [n1, n2]}
            files: {on: [n1, n2], disk: /bricks, mount: /srv/documents}
            """;

    final FakeCluster cluster = new FakeCluster("n1");
    final List<String> printed = new ArrayList<>();
    final Set<String> confirmed = new HashSet<>();
    boolean confirmsAll;
    Selection.Choice choice = Selection.Choice.NONE;
    Consumer<String> afterLine = _ -> {};
    private final Path directory;

    /** Builds the platform of {@link #FILE}. */
    FakePlatform(Path directory) throws Exception {
        this(directory, FILE);
    }

    FakePlatform(Path directory, String yaml) throws Exception {
        this.directory = directory;
        Files.writeString(Files.createDirectories(directory.resolve("web")).resolve("server"), "");
        apply(yaml);
    }

    /** Applies a file, replaces some machines, and returns the descriptions of the steps. */
    List<String> apply(String yaml, String... replaced) throws Exception {
        printed.clear();
        cluster.log.clear();
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString())
                        .keeping(cluster, Set.of());
        Applier.Options options =
                new Applier.Options(
                        each -> confirmsAll || confirmed.contains(each.name()),
                        List.of(),
                        true,
                        false);
        new Applier(
                        cluster,
                        source,
                        source.compile(source.contents().main()),
                        options,
                        line -> {
                            printed.add(line);
                            afterLine.accept(line);
                        })
                .run(ApplyRequest.of(Set.of(replaced), Map.of(), choice));
        return printed.stream()
                .filter(line -> line.startsWith("["))
                .map(line -> line.replaceAll("^\\[.*?] | \\([0-9a-f]{16}\\)$", ""))
                .toList();
    }

    /** Writes another version of the application's files. */
    void release(String text) throws IOException {
        Files.writeString(directory.resolve("web/server"), text);
    }

    Plan plan(String yaml) throws Exception {
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        Desired desired = source.compile(source.contents().main());
        return Plan.of(desired, new Observer(cluster).observe(desired), false);
    }

    void assertConverged(String yaml) throws Exception {
        assertThat(apply(yaml)).isEmpty();
        assertThat(cluster.log).isEmpty();
        assertThat(printed)
                .noneMatch(line -> line.startsWith("Warning") || line.startsWith("Note"));
        assertThat(cluster.serversInMaintenance()).isEmpty();
        assertThat(cluster.keyHolders).isEmpty();
    }
}

package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.apply.Source;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitsTest {
    @TempDir private Path directory;

    private Map<String, String> commits() throws Exception {
        return Commits.of(Source.read(directory + "/platform.yaml"), Map.of());
    }

    @Test
    @SystemTest
    void commit_isThatOfTheFiles_andIsMarkedIfTheyDiffer() throws Exception {
        var _ = RequiredTool.path("git");
        Files.writeString(
                directory.resolve("platform.yaml"),
                """
                name: shop
                machines: {n1: 192.0.2.11}
                entry: {address: 192.0.2.100}
                applications: {web: {on: n1, files: web, command: ./server}}
                """);
        Path server =
                Files.writeString(
                        Files.createDirectory(directory.resolve("web")).resolve("server"), "");
        assertThat(commits()).isEmpty();

        SystemPrograms.run(
                "sh",
                "-ec",
                "cd $0; git init -q; git add .; git -c user.name=a -c user.email=a@example.org commit -qm 'Fix the cart'",
                directory.toString());
        assertThat(commits().get("web")).matches("[0-9a-f]{12} Fix the cart");

        Files.writeString(server, "changed");
        assertThat(commits().get("web")).matches("[0-9a-f]{12}\\+ Fix the cart");
        assertThat(
                        Commits.of(
                                Source.read(directory + "/platform.yaml"),
                                Map.of(Commits.VARIABLE, Commits.encode(Map.of("web", "sent")))))
                .containsEntry("web", "sent");
    }
}

package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.base.Bytes;
import io.aplomb.doctor.check.CheckRunner;
import io.aplomb.doctor.check.DetectedProblem;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Checks configurations that beginners copy from courses: each platform's files must give exactly
 * the findings listed in {@code seeds/expected.txt}.
 */
final class SeedFindingsTest {
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-12-19T01:00:00Z");

    /** The files of each platform. */
    private static final List<List<String>> PLATFORMS =
            List.of(
                    List.of("chapitre59.haproxy.cfg"),
                    List.of("chapitre59.pcs.sh"),
                    List.of("module16.haproxy.cfg"),
                    List.of("module16-acl.haproxy.cfg"),
                    List.of("module16-master.keepalived.conf", "module16-backup.keepalived.conf"),
                    List.of("module16.pcs.sh"),
                    List.of("these-corosync.haproxy.cfg"),
                    List.of("these-keepalived.haproxy.cfg"),
                    List.of("these-master.keepalived.conf", "these-slave.keepalived.conf"),
                    List.of("these.pcs.sh"),
                    List.of("these.hosts"),
                    List.of("these.context.xml"),
                    List.of("haproxy.cnf"),
                    List.of("tp5.conf"),
                    List.of("tp5-mistake.conf"));

    /** Pretends that the certificates and error pages named in the configurations exist. */
    private static final FileResolver FILES =
            new FileResolver() {
                @Override
                public Kind kind(String path) {
                    return Kind.FILE;
                }

                @Override
                public Content read(String path) {
                    String page = "HTTP/1.0 503 Service Unavailable\r\n\r\nsorry\r\n";
                    return new Content.Data(Bytes.of(page.getBytes(StandardCharsets.US_ASCII)));
                }
            };

    @Test
    void seeds_giveExactlyTheFindingsExpected() throws Exception {
        Path directory = directory();
        List<String> lines = new ArrayList<>();
        for (List<String> platform : PLATFORMS) {
            lines.add("== " + String.join(" ", platform));
            ConfigurationReader reader =
                    ConfigurationReader.of("lb1", FILES, new DirectoryFiles(directory));
            List<Path> files = platform.stream().map(directory::resolve).toList();
            for (DetectedProblem found : CheckRunner.of(reader.read(files, NOW), NOW, false)) {
                lines.add(line(found).replace(directory + "/", ""));
            }
        }
        assertThat(String.join("\n", lines) + "\n")
                .isEqualTo(Files.readString(directory.resolve("expected.txt")));
    }

    private static String line(DetectedProblem found) {
        String about =
                found.values()
                        .getOrDefault(
                                "message",
                                found.values()
                                        .getOrDefault(
                                                "resource",
                                                found.values().getOrDefault("backend", "")));
        return "%s %s %s %s"
                .formatted(
                        found.severity().label(),
                        found.problem().id(),
                        found.values()
                                .getOrDefault("place", found.values().getOrDefault("cluster", "-")),
                        about)
                .strip();
    }

    private static Path directory() throws URISyntaxException {
        var expected = SeedFindingsTest.class.getResource("seeds/expected.txt");
        return Objects.requireNonNull(
                Path.of(Objects.requireNonNull(expected, "expected.txt").toURI()).getParent());
    }

    /** Provides only the files of one directory. */
    private record DirectoryFiles(Path directory) implements KeepalivedFiles {
        @Override
        public Content read(String path) {
            try {
                return new Content.Data(Bytes.of(Files.readAllBytes(directory.resolve(path))));
            } catch (IOException absent) {
                return new Content.Unreadable("No such file or directory");
            }
        }

        @Override
        public List<String> list(String directory) {
            return List.of();
        }
    }
}

package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.daemon.capability.Capabilities;
import io.aplomb.doctor.check.AuxiliaryChecks;
import io.aplomb.doctor.gather.ConfigurationReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the check of a platform file, as the doctor finds and runs it. */
final class PlatformFileCheckTest {
    @TempDir private Path directory;

    private Path file() {
        return directory.resolve("site.yaml");
    }

    private List<String> problems(String text) throws Exception {
        return ConfigurationReader.ofMachine("a", false)
                .read(
                        List.of(Files.writeString(file(), text)),
                        OffsetDateTime.MIN,
                        Capabilities.fileChecks())
                .auxiliary()
                .stream()
                .flatMap(each -> AuxiliaryChecks.of(each).stream())
                .map(found -> found.problem().id() + " " + found.values().get("place"))
                .toList();
    }

    @Test
    void platformFile_hasItsErrorsReportedWithTheirPositions() throws Exception {
        String text =
                """
                name: shop
                machines: {a: 10.0.0.1, b: 10.0.0.2}
                entry: {adress: 10.0.0.100}
                applications:
                  web: {on: [a, b], files: absent, command: web}
                """;
        assertThat(problems(text))
                .contains("configuration " + file() + ":3:9", "configuration " + file() + ":5:28");
    }

    @Test
    void platformFile_withoutARecoverySite_hasASinglePoint() throws Exception {
        String platform =
                """
                name: shop
                machines: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}
                entry: {address: 10.0.0.100}
                applications:
                  web: {on: [a, b], command: web}
                alerts: {mail: ops@example.org}
                """;
        String recovery =
                """
                recovery-site:
                  name: far
                  machines: {d: 10.1.0.1, e: 10.1.0.2, f: 10.1.0.3}
                  address: 10.1.0.100
                  applications: [d, e]
                """;
        assertThat(problems(platform)).contains("single-point " + file());
        assertThat(problems(platform + recovery)).doesNotContain("single-point " + file());
    }
}

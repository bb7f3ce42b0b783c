package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Platform;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the key {@code extends}. */
class InheritanceTest {
    private static final String PRODUCTION =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13}
            witness: n3
            entry: {address: 192.0.2.100, move: ./move, cache: true}
            applications:
              web:
                on: &both [n1, n2]
                command: "./server --name 'a: b' # c"
                host: shop.example.org
                environment: {MODE: production, MAIL: smtp.example.org, EMPTY: "", LEVEL: 010}
                jobs: {invoices: {command: ./invoices, schedule: "0 3 * * *"}}
            database: {engine: postgresql, on: *both, settings: {work_mem: 8MB}}
            backups: {to: /mnt/backups}
            alerts: {mail: ops@example.org}
            """;

    private static final String OWN =
            "extends: platform.yaml\nname: staging\nmachines: {s1: 192.0.2.21}\nentry: {external: true}\n";

    private final Diagnostics diagnostics = new Diagnostics();

    private Optional<PlatformReader.Result> read(String base, String text) {
        return PlatformReader.read(
                "project/staging.yaml",
                text,
                _ -> true,
                name -> Optional.of(base).filter(_ -> name.equals("platform.yaml")),
                diagnostics);
    }

    @Test
    void documentedStaging_hasTheApplication_butNothingThatBelongsToProduction()
            throws IOException {
        String page =
                Files.readString(ProjectDirectory.root().resolve("docs/reference/platform.md"));
        String example = page.substring(page.indexOf("# staging.yaml")).split("```", 2)[0];

        PlatformReader.Result result =
                read(PRODUCTION, example)
                        .orElseThrow(() -> new AssertionError(diagnostics.render()));

        String written =
                """
                name: staging
                staging: {clients: 198.51.100.0/24}
                machines: {stage1: 192.0.2.21}
                entry: {external: true, cache: true}
                applications:
                  web:
                    on: stage1
                    command: "./server --name 'a: b' # c"
                    host: staging.example.org
                    environment: {MODE: staging, MAIL: smtp.example.org, EMPTY: "", LEVEL: 010}
                database: {engine: postgresql, on: stage1, name: shop, settings: {work_mem: 8MB}}
                """;
        assertThat(PlatformReader.read("", written, _ -> true, diagnostics))
                .contains(result.contents());
        assertThat(PlatformReader.read("", result.text(), _ -> true, diagnostics))
                .as(result.text())
                .contains(result.contents());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | true | ''",
                "'applications: {web: {jobs: null}}' | true | ''",
                "'staging: {inherit: workers}' | true | ''",
                "'staging: {inherit: [jobs, workers]}' | true | invoices",
                "'applications: {web: {jobs: {invoices: {}}}}' | true | invoices",
                "'applications: {web: {jobs: {own: {command: ./own, schedule: \"0 3 * * *\"}}}}' | true | own",
                "'staging: none' | false | invoices"
            })
    void extendingFile_isStaging_andHasOnlyTheJobsThatItAsksFor(
            String line, boolean staging, String jobs) {
        Platform platform =
                read(PRODUCTION, OWN + line)
                        .orElseThrow(() -> new AssertionError(diagnostics.render()))
                        .contents()
                        .main();
        assertThat(platform.staging().isPresent()).isEqualTo(staging);
        assertThat(
                        platform.applications().getFirst().deployment().jobs().stream()
                                .map(Deployment.Job::name)
                                .collect(Collectors.joining()))
                .isEqualTo(jobs);
    }

    @Test
    void baseWithoutMachines_makesNoStagingPlatform_andItsRefusalIsNotInherited() {
        String common = PRODUCTION.replaceFirst("(?s)name:.*witness: n3\n", "");

        assertThat(read(common, OWN).orElseThrow().contents().main().staging()).isEmpty();
        assertThat(
                        read(PRODUCTION + "staging: none\n", OWN)
                                .orElseThrow()
                                .contents()
                                .main()
                                .staging())
                .isPresent();
    }

    @Test
    void fileThatExtendsNothing_keepsItsText() {
        assertThat(read("", PRODUCTION).orElseThrow().text()).isEqualTo(PRODUCTION);
    }

    @Test
    void errors_areInTheFileThatHasTheValue() {
        assertThat(
                        read(
                                PRODUCTION.replace("postgresql", "postgres"),
                                OWN + "database:\n  port: high\n"))
                .isEmpty();

        assertThat(diagnostics.all())
                .extracting(each -> each.position().toString())
                .containsExactly("project/platform.yaml:12:20", "project/staging.yaml:6:9");
        assertThat(diagnostics.render()).contains("engine: postgres,", "port: high");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: staging | name: shop | staging.yaml:2:7 | that of the platform",
                "192.0.2.21 | 192.0.2.12 | staging.yaml:3:16 | a machine of the platform",
                "true} | true}~backups: {to: /mnt/backups} | staging.yaml:5:15 | that of the platform",
                "platform.yaml | other.yaml | staging.yaml:1:10 | cannot read the file other.yaml",
                "platform.yaml | ../platform.yaml | staging.yaml:1:10 | in the same directory",
                "21} | 21, s2: 192.0.2.22, s3: 192.0.2.23} | platform.yaml:7:16 | n1",
                "true} | true}~name: again | staging.yaml:5:1 | appears twice"
            })
    void mistake_isRefused(String from, String to, String position, String message) {
        assertThat(read(PRODUCTION, OWN.replace(from, to.replace('~', '\n')))).isEmpty();

        assertThat(diagnostics.render()).contains("project/" + position, message);
    }

    @Test
    void cycle_isRefused() {
        assertThat(read(OWN, OWN)).isEmpty();

        assertThat(diagnostics.render()).contains("the files extend each other");
    }
}

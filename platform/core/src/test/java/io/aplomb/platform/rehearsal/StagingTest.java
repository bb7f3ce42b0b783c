package io.aplomb.platform.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.plan.Plan;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StagingTest {
    private static final String PRODUCTION =
            """
            name: my-shop
            machines: {n1: 192.0.2.11}
            entry: {external: true}
            applications: {web: {on: n1, command: ./server}}
            database: {engine: postgresql, on: n1}
            backups: {to: /mnt/backups}
            """;

    private static final String EXTENDING =
            "extends: platform.yaml\nname: staging\nmachines: {s1: 192.0.2.21}\n";

    private static PlatformFile read(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return PlatformReader.read(
                        "file.yaml", text, _ -> true, _ -> Optional.of(PRODUCTION), diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.render()))
                .contents();
    }

    private static Staging staging(String text) {
        return new Staging(read(text), read(PRODUCTION));
    }

    @Test
    void fileThatExtendsProduction_fits_andNeedsConsentWithoutAMask() {
        assertThat(staging(EXTENDING).obstacles()).isEmpty();
        assertThat(staging(EXTENDING).confirmations())
                .extracting(Plan.Confirmation::name)
                .containsExactly("staging", "unmasked");
        assertThat(staging(EXTENDING + "applications: {web: {mask: ./mask}}").confirmations())
                .extracting(Plan.Confirmation::name)
                .containsExactly("staging");
    }

    @Test
    void omittedApplication_needsConsentIfItsDatabaseIsCopied() {
        String two =
                PRODUCTION.replace(
                        "./server}",
                        "./server, database: my_shop}, admin: {on: n1, path: /admin, port: 9000, command: ./admin, database: %s}");
        PlatformFile masked = read(EXTENDING + "applications: {web: {mask: ./mask}}");

        assertThat(new Staging(masked, read(two.formatted("other"))).confirmations()).hasSize(1);
        assertThat(
                        new Staging(masked, read(two.formatted("my_shop")))
                                .confirmations()
                                .getLast()
                                .consequence())
                .contains("the real data of admin");
    }

    @Test
    void productionItself_isRefused() {
        assertThat(staging(PRODUCTION).obstacles())
                .singleElement()
                .asString()
                .contains("whose backups these are");
        assertThat(staging(PRODUCTION.replace("my-shop", "copy")).obstacles())
                .singleElement()
                .asString()
                .contains("whose backups these are");
    }

    @Test
    void separateFile_needsItsOwnRepository_andTheSameDatabase() {
        String copy = PRODUCTION.replace("my-shop", "copy").replace("192.0.2.11", "192.0.2.21");

        assertThat(staging(copy).obstacles())
                .satisfiesExactly(
                        first -> assertThat(first).contains("the repository of my-shop"),
                        second -> assertThat(second).contains("add 'staging: {}'"),
                        third -> assertThat(third).contains("write 'name: my_shop' in 'database'"));
    }

    @Test
    void uploads_areCopiedOnlyOnRequest() {
        String shared = EXTENDING + "files: {mount: /srv/shared, disk: /srv/bricks}\n";

        assertThat(Staging.copiesFiles(read(shared).main())).isFalse();
        assertThat(Staging.copiesFiles(read(shared + "staging: {uploads: true}").main())).isTrue();
    }
}

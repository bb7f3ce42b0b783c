package io.aplomb.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TestedVersionsTest {
    @Test
    void system_isNamedUnlessItIsTested() {
        assertThat(TestedVersions.untestedSystem("VERSION_ID=\"12\"\nID=debian\n")).isEmpty();
        assertThat(
                        TestedVersions.untestedSystem(
                                "ID_LIKE=debian\nID=ubuntu\nVERSION_ID=\"24.04\"\n"))
                .contains("ubuntu 24.04");
    }

    @Test
    void packages_areNamedIfInstalledInAnotherVersion() {
        String listing =
                """
                installed mariadb-server 10.5.29
                installed php-fpm 93
                installed php8.2-fpm 8.2.37
                config-files postgresql-13 13.20
                installed postgresql-14 14.9
                installed postgresql-15 15.18
                installed postgresql-15-postgis-3 3.3.2
                installed restic 0.140.0
                """;

        assertThat(TestedVersions.untestedPackages(listing))
                .containsExactly("mariadb-server 10.5.29", "postgresql-14 14.9", "restic 0.140.0");
    }
}

package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PackagedUnitTest {
    @Test
    void parse_findsOnlyTheUnitsOfThePackage() {
        assertThat(
                        PackagedUnit.parse(
                                "0::/system.slice/system-postgresql.slice/postgresql@17-main.service\n"))
                .contains(new PackagedUnit("postgresql@17-main.service"));
        assertThat(PackagedUnit.parse("0::/system.slice/aplomb.service\n")).isEmpty();
        assertThat(PackagedUnit.parse("0::/user.slice/user@1.service/postgresql.service\n"))
                .isEmpty();
    }
}

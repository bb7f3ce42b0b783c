package io.aplomb.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.doctor.facts.Configurations;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequiredPortsTest {
    @Test
    void replicatedDatabase_needsItsPortsOnMembersOnly() {
        var member = new DatabaseStatus.DatabaseMember("db1", "serving", false, "", 0, "", "");
        var database =
                new DatabaseStatus(
                        "app",
                        "postgresql",
                        1,
                        "serving",
                        "db1",
                        false,
                        true,
                        List.of(5432, 8008),
                        List.of(member));
        var configurations =
                new Configurations(List.of(), List.of(), List.of(), List.of(), List.of(database));

        assertThat(RequiredPorts.of(configurations, "db1"))
                .map(each -> each.text())
                .containsExactly("tcp 5432", "tcp 8008");
        assertThat(RequiredPorts.of(configurations, "lb1")).isEmpty();
    }
}

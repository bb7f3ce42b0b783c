package io.aplomb.platform.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertRecord;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterEventsTest {
    private static boolean omits(Optional<String> maintained, AlertEvent event, long incident) {
        return new ClusterEvents(maintained, maintained.isPresent(), "web-n1-80"::equals)
                .omits(new AlertRecord(7, 1, event, incident));
    }

    private static AlertEvent start(String resource, int rc) {
        return new AlertEvent.OperationFinished("n1", resource, "start", 0, rc, 0, 0, 1, "");
    }

    private static AlertEvent notice(String node, String kind) {
        return new AlertEvent.ResourceNotice("data", node, kind, "");
    }

    @Test
    void operation_isSent_onlyIfItFailsAndHasNoOtherAlarm() {
        assertThat(omits(Optional.empty(), start("entry-address", 0), 0)).isTrue();
        assertThat(omits(Optional.empty(), start("web-n1-80", 1), 7)).isTrue();
        assertThat(omits(Optional.empty(), start("entry-address", 1), 7)).isFalse();
    }

    @Test
    void maintenance_hidesItsOwnEvents_butNoFailure() {
        Optional<String> n1 = Optional.of("n1");
        assertThat(omits(n1, notice("n2", "switchover"), 0)).isTrue();
        assertThat(omits(n1, notice("n1", "brick-down"), 0)).isTrue();
        assertThat(omits(n1, new AlertEvent.NodeChanged("n1", 1, false, true, "", Set.of()), 0))
                .isTrue();

        assertThat(omits(n1, notice("n2", "brick-down"), 0)).isFalse();
        assertThat(omits(n1, notice("", "application-down"), 0)).isFalse();
        assertThat(omits(n1, new AlertEvent.NodeChanged("n1", 1, false, false, "", Set.of()), 7))
                .isFalse();
        assertThat(omits(Optional.empty(), notice("n2", "switchover"), 0)).isFalse();
        assertThat(
                        new ClusterEvents(n1, false, _ -> false)
                                .omits(new AlertRecord(7, 1, notice("n2", "alone"), 0)))
                .as("while the machine waits for its administrator")
                .isFalse();
    }
}

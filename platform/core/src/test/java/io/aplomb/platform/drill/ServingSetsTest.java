package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.platform.drill.Injection.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which sequences of faults leave a set of machines that could serve. */
class ServingSetsTest {
    /** A step is a kind, a machine, and a port or another machine; or it repairs a machine. */
    private static boolean couldServe(String file, String steps) {
        FaultHistory history = new FaultHistory(RandomRoundsTest.platform(file), 0);
        for (String step : steps.split("; ", -1)) {
            List<String> tokens = List.of(step.split(" ", -1));
            String last = tokens.getLast();
            if (tokens.getFirst().equals("repair")) {
                history.end(fault -> fault.machine().equals(last), 0);
            } else {
                int port = last.matches("\\d+") ? Integer.parseInt(last) : 0;
                history.begin(
                        new Injection(Kind.valueOf(tokens.getFirst()), tokens.get(1), last, port),
                        0);
            }
        }
        return history.couldServe();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    true,  POWER node1
                    true,  PARTITION node1 node2
                    true,  CLOSED_PORT node1 5432
                    true,  PACKET_LOSS node2; READ_ONLY_DISK node2
                    true,  POWER node3; HANG_MOUNT node1
                    true,  FAIL_REQUESTS node1 8080; PARTITION node1 node2
                    true,  HANG_SERVER node1 5432; FAIL_REQUESTS node2 8080
                    true,  POWER node1; PARTITION node1 node3
                    true,  POWER node1; POWER node2; repair node1; repair node2
                    # There is no majority.
                    false, POWER node1; LARGE_PACKETS node3
                    false, POWER node3; ONE_WAY node1 node2
                    # No instance can work.
                    false, POWER node1; FAIL_REQUESTS node2 8080
                    false, HANG_MOUNT node1; HANG_SERVER node2 80
                    # The data has too few servers.
                    false, POWER node3; HANG_BRICK node1
                    false, POWER node1; HANG_SERVER node2 5432
                    # The remaining copy may lack writes.
                    false, POWER node2; POWER node1; repair node2
                    false, PARTITION node1 node2; POWER node1
                    false, PARTITION node1 node2; POWER node2
                    false, PARTITION node1 node3; POWER node1
                    false, KILL_SERVER node1 5432; PARTITION node1 node2; POWER node1
                    """)
    void twoServersAndAWitness(boolean expected, String steps) {
        assertThat(couldServe(RandomRoundsTest.FULL, steps)).isEqualTo(expected);
    }

    @Test
    void singlePointOfFailure_leavesNoSet() {
        String single =
                RandomRoundsTest.FULL.replace("web: {on: [node1, node2]", "web: {on: node1");
        String blocking =
                RandomRoundsTest.FULL.replace(
                        "postgresql,", "postgresql, options: {on-last-replica-lost: block},");

        assertThat(couldServe(single, "POWER node1")).isFalse();
        assertThat(couldServe(single, "POWER node2")).isTrue();
        assertThat(couldServe(blocking, "POWER node2")).isFalse();
        assertThat(couldServe(blocking, "POWER node3")).isTrue();
    }
}

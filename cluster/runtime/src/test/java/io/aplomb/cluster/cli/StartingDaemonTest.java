package io.aplomb.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartingDaemonTest {
    private final List<String> steps = new ArrayList<>();

    @Test
    void refusedConnection_isRepeated_andAnnouncedOnce() throws IOException {
        assertThat(retry(new ConnectException())).isEqualTo("answer");
        assertThat(steps).containsExactly("attempt", "waiting", "attempt", "attempt");
    }

    @Test
    void requestThatMayHaveArrived_isNotRepeated() {
        assertThatThrownBy(() -> retry(new EOFException())).isInstanceOf(EOFException.class);
        assertThat(steps).containsExactly("attempt");
    }

    private String retry(IOException failureOfTheFirstTwoAttempts) throws IOException {
        return StartingDaemon.retry(
                ConnectException.class,
                () -> steps.add("waiting"),
                () -> {
                    steps.add("attempt");
                    if (steps.size() < 4) {
                        throw failureOfTheFirstTwoAttempts;
                    }
                    return "answer";
                });
    }
}

package io.aplomb.host.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollTest {
    private final AtomicInteger attempts = new AtomicInteger();

    private int readOnTheThirdAttempt() throws IOException {
        if (attempts.incrementAndGet() < 3) {
            throw new IOException("no leader");
        }
        return attempts.get();
    }

    @Test
    void repeat_returnsTheFirstValue() throws Exception {
        assertThat(new Poll(Duration.ofMinutes(1)).repeat(this::readOnTheThirdAttempt))
                .isEqualTo(3);
    }

    @Test
    void repeat_afterTheDeadline_throwsTheFailure() {
        assertThatThrownBy(() -> new Poll(Duration.ZERO).repeat(this::readOnTheThirdAttempt))
                .hasMessage("no leader");
        assertThat(attempts).hasValue(1);
    }

    @Test
    void progress_renewsTheLimit_onlyIfThePositionChanges() throws InterruptedException {
        Poll poll = new Poll(Duration.ofSeconds(1));
        poll.progress("0/1");
        assertThat(poll.until(() -> false)).isFalse();

        poll.progress("0/1");
        assertThat(poll.pause()).isFalse();
        poll.progress("0/2");
        assertThat(poll.pause()).isTrue();
    }
}

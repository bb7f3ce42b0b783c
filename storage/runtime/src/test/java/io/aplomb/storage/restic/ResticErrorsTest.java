package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.ProcessRunner;
import org.junit.jupiter.api.Test;

/** The texts are those of restic 0.18.0. */
class ResticErrorsTest {
    private static final String RETRIES =
            """
            Stat(<config/>) returned error, retrying after 1.35s: Stat: The specified bucket does not exist
            Stat(<config/>) returned error, retrying after 2.49s: Head "http://u:***@host/config": connection refused
            """;

    @Test
    void timeout_duringRetries_namesTheLastErrorWithoutTheLogin() {
        assertThat(ResticErrors.failure("restic", ProcessRunner.Result.TIMED_OUT, RETRIES))
                .hasMessage(
                        "restic has timed out: Head \"http://host/config\": connection refused");
    }

    @Test
    void repeated_afterTheRequestHasSucceeded_isEmpty() {
        assertThat(
                        ResticErrors.repeated(
                                RETRIES + "Stat(<config/>) operation successful after 2 retries\n"))
                .isEmpty();
    }
}

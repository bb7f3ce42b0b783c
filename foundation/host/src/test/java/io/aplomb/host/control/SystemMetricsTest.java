package io.aplomb.host.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SystemMetricsTest {

    @Test
    void of_procFiles_givesSizesInBytes() {
        SystemMetrics metrics =
                SystemMetrics.of(
                        "0.42 0.31 0.20 1/345 6789\n",
                        List.of(
                                "MemTotal:       16318404 kB",
                                "MemFree:          512000 kB",
                                "MemAvailable:    9000000 kB"));

        assertThat(metrics).isEqualTo(new SystemMetrics(0.42, 16318404L * 1024, 9000000L * 1024));
    }
}

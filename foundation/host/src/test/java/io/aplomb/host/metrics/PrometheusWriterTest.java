package io.aplomb.host.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.metrics.PrometheusWriter.Metric;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the Prometheus client keeps the names and types that it is given. */
class PrometheusWriterTest {

    private final PrometheusWriter page = new PrometheusWriter();

    @Test
    void text_keepsNamesTypesAndOrderOfMetrics() {
        page.counter("z_total", "Z.").add(1, List.of());
        page.counter("failed", "F.").add(2, List.of());
        page.gauge("used_total", "U.").add(Double.NaN, List.of());
        page.gauge("build_info", "B.").add(1, List.of());
        page.gauge("empty", "E.");

        assertThat(page.text())
                .isEqualTo(
                        """
                        # HELP z_total Z.
                        # TYPE z_total counter
                        z_total 1.0
                        # HELP failed F.
                        # TYPE failed counter
                        failed 2.0
                        # HELP used_total U.
                        # TYPE used_total gauge
                        used_total NaN
                        # HELP build_info B.
                        # TYPE build_info gauge
                        build_info 1.0
                        """);
    }

    @Test
    void text_negativeCounter_isWritten() {
        page.counter("a_total", "A.").add(-1, List.of());
        assertThat(page.text()).endsWith("# TYPE a_total counter\na_total -1.0\n");
    }

    @Test
    void text_escapesLabelValues() {
        page.gauge("a", "A.").add(1, List.of("x", "\"é\\"), "y", "\n");
        assertThat(page.text()).endsWith("a{x=\"\\\"é\\\\\",y=\"\\n\"} 1.0\n");
    }

    @Test
    void add_sameLabelsTwice_keepsTheFirst() {
        Metric metric = page.gauge("a", "A.");
        metric.add(1, List.of("x", "y"));
        metric.add(2, List.of("x", "y"));
        assertThat(page.text()).endsWith("gauge\na{x=\"y\"} 1.0\n");
    }
}

package io.aplomb.monitoring.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aplomb.monitoring.availability.AvailabilityObjective;
import io.aplomb.monitoring.availability.LedgerLine;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AvailabilityState;
import io.aplomb.testkit.DocumentedText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests with the one-month example from docs/guides/availability.md. */
final class AvailabilityTextTest {

    private static final ServiceName SHOP = new ServiceName("web", "http");
    private static final ServiceName DATA = new ServiceName("db", "sql");
    private static final long END_MS = Instant.parse("2026-12-01T00:00:00Z").toEpochMilli();
    private static final Duration MONTH = Duration.ofDays(30);
    private static final long START_MS = END_MS - MONTH.toMillis();

    private final StringBuilder ledger = new StringBuilder();

    private void at(String time, ServiceName service, AvailabilityState state) {
        long atMs = START_MS + Duration.parse(time).toMillis();
        ledger.append(new LedgerLine.Changed(atMs, service, state, false).text());
    }

    private List<String> month() {
        AvailabilityObjective shop = new AvailabilityObjective("application", 0.999, 10_000);
        AvailabilityObjective data = new AvailabilityObjective("database", 0.9999, 10_000);
        ledger.append(new LedgerLine.ObjectiveSet(START_MS, SHOP, shop).text());
        ledger.append(new LedgerLine.ObjectiveSet(START_MS, DATA, data).text());
        at("PT0S", SHOP, AvailabilityState.UP);
        at("PT0S", DATA, AvailabilityState.UP);
        at("P4DT3H", SHOP, AvailabilityState.DOWN);
        at("P4DT3H2M10S", SHOP, AvailabilityState.UP);
        at("P11D", DATA, AvailabilityState.DOWN);
        at("P11DT6M", DATA, AvailabilityState.UP);
        at("P20D", SHOP, AvailabilityState.DOWN);
        at("P20DT41S", SHOP, AvailabilityState.UP);
        at("P21D", SHOP, AvailabilityState.UNKNOWN);
        at("P21D", DATA, AvailabilityState.UNKNOWN);
        at("P21DT2H", SHOP, AvailabilityState.UP);
        at("P21DT2H", DATA, AvailabilityState.UP);
        ledger.append(new LedgerLine.Ended(END_MS).text());
        return List.of(ledger.toString());
    }

    @Test
    void report_isThatOfTheManual() throws Exception {
        String text =
                new AvailabilityText(false, ZoneOffset.UTC)
                        .of(AvailabilityReports.report(month(), MONTH, END_MS));
        assertThat(text).isEqualTo(DocumentedText.block("docs/guides/availability.md", "From "));
    }

    @Test
    void classes_areThoseOfTheManual() throws Exception {
        assertThat(new AvailabilityText(false, ZoneOffset.UTC).classes())
                .isEqualTo(DocumentedText.block("docs/guides/availability.md", "class "));
    }

    @Test
    void json_hasWhatTheConsoleShows() {
        JsonObject json =
                JsonParser.parseString(AvailabilityReports.json(month(), MONTH, END_MS))
                        .getAsJsonObject();
        JsonObject data = json.getAsJsonArray("services").get(0).getAsJsonObject();
        assertThat(data.get("name").getAsString()).isEqualTo("sql");
        assertThat(data.get("class").getAsInt()).isEqualTo(3);
        assertThat(data.get("downMs").getAsLong()).isEqualTo(360_000);
        assertThat(data.get("budgetLeftMs").getAsLong()).isEqualTo(259_200 - 360_000);
        double mtbf = data.get("mtbfMs").getAsLong();
        double mttr = data.get("mttrMs").getAsLong();
        assertThat(data.get("availability").getAsDouble()).isEqualTo(mtbf / (mtbf + mttr));
        assertThat(json.getAsJsonArray("layers")).hasSize(2);
        assertThat(json.getAsJsonArray("classes")).hasSize(7);
    }
}

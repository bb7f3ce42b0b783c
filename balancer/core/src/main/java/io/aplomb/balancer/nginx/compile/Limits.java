package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translator of {@code limit_req} and {@code limit_conn} to stick tables.
 *
 * <p>With a rate of R per second and a burst of B, nginx admits B + 1 requests at once and then one
 * every 1/R seconds. Here B + 1 requests are admitted in any (B + 1)/R seconds, which is the same
 * on average. Only admitted requests count, so a client that keeps exceeding the rate still gets
 * its share.
 */
final class Limits {

    private static final Pattern RATE = Pattern.compile("rate=(\\d{1,6})r/([sm])");
    private static final String ZONE = "zone=";
    private static final String BURST = "burst=";

    /** Number of counters that a request can track at once. */
    private static final int COUNTERS = 3;

    private static final int MAX_COUNT = 1_000_000;

    /**
     * Minimum period for rates of one request per millisecond or more. Tables count in whole
     * milliseconds and lose one per period: half the rate in the shortest period, but only a
     * twentieth in this one.
     */
    private static final long SHORTEST_PERIOD_MS = 20;

    private final Map<String, Directive> zones;
    private final NginxDiagnostics findings;
    private final Map<String, Section> tables = new LinkedHashMap<>();

    /**
     * Creates a translator.
     *
     * @param zones the {@code limit_req_zone} and {@code limit_conn_zone} lines by zone name
     */
    Limits(Map<String, Directive> zones, NginxDiagnostics findings) {
        this.zones = zones;
        this.findings = findings;
    }

    /** Returns the name of the zone that a line defines or uses. */
    static String zone(Directive line) {
        return line.arguments().stream()
                .map(ConfigToken::text)
                .filter(text -> text.startsWith(ZONE))
                .map(text -> text.substring(ZONE.length()).replaceFirst(":.*", ""))
                .findFirst()
                .orElse(line.text(0));
    }

    /** Returns the table sections for the rules written so far. */
    List<Section> sections() {
        return List.copyOf(tables.values());
    }

    void write(
            Level level,
            RuleCondition guard,
            Interpolator text,
            SectionDraft rules,
            LocalResponses responses)
            throws InvalidLineException {
        int counter = 0;
        for (Directive line : level.all("limit_req")) {
            int burst = burst(line);
            Directive zone = zone(line, counter);
            String table = "limit-%s-%d".formatted(zone(line), burst);
            Window window = window(burst + 1, zone);
            long periodMs = window.periodMs();
            table(zone, table, periodMs, "gpc0,gpc0_rate(" + periodMs + "ms)");
            RuleCondition here = track(zone, counter, table, guard, text, rules);
            String passed = "sc%d_gpc0_rate(%s)".formatted(counter, table);
            responses.error(
                    level,
                    here.and(passed, "ge", "" + window.requests()),
                    line.at(0),
                    status(level, "limit_req_status"));
            rules.add(here, line.at(0), "http-request", "sc-inc-gpc0(" + counter + ")");
            counter++;
        }
        for (Directive line : level.all("limit_conn")) {
            int max = Quantities.number(line.at(1), line.text(1), 1, MAX_COUNT, findings);
            Directive zone = zone(line, counter);
            String table = "limit-" + zone(line);
            table(zone, table, 60_000, "conn_cur");
            RuleCondition here = track(zone, counter, table, guard, text, rules);
            String open = "sc%d_conn_cur(%s)".formatted(counter, table);
            responses.error(
                    level,
                    here.and(open, "gt", "" + max),
                    line.at(0),
                    status(level, "limit_conn_status"));
            counter++;
        }
    }

    private Directive zone(Directive line, int counter) throws InvalidLineException {
        if (counter == COUNTERS) {
            throw findings.refuse(
                    line.name(), "more than three limits for one request", "join some of them");
        }
        Directive zone = zones.get(zone(line));
        if (zone == null) {
            throw findings.unknown(line.at(0), "zone", zone(line), zones.keySet());
        }
        return zone;
    }

    private void table(Directive zone, String name, long periodMs, String stored) {
        SectionDraft section = new SectionDraft(SectionKind.BACKEND, zone.at(0), name);
        section.add(
                zone.at(0),
                "stick-table",
                "type",
                "string",
                "len",
                "128",
                "size",
                "100k",
                "expire",
                periodMs + "ms",
                "store",
                stored);
        tables.computeIfAbsent(name, _ -> section.build());
    }

    /** Tracks the request by the zone's key. A request with an empty key is not limited. */
    private static RuleCondition track(
            Directive zone,
            int counter,
            String table,
            RuleCondition guard,
            Interpolator text,
            SectionDraft rules)
            throws InvalidLineException {
        ConfigToken at = zone.at(0);
        String key = "txn.limit_key" + counter;
        rules.add(guard, at, "http-request", "set-var-fmt(" + key + ")", text.format(at));
        RuleCondition here = guard.and("var(" + key + ")", "-m", "len", "gt", "0");
        String track = "track-sc" + counter;
        rules.add(here, at, "http-request", track, "var(" + key + ")", "table", table);
        return here;
    }

    private int burst(Directive line) throws InvalidLineException {
        for (ConfigToken token : line.arguments()) {
            if (token.text().startsWith(BURST)) {
                String number = token.text().substring(BURST.length());
                return Quantities.number(token, number, 0, MAX_COUNT, findings);
            }
        }
        return 0;
    }

    /** Number of requests admitted per period. */
    private record Window(long requests, long periodMs) {}

    private Window window(int requests, Directive zone) throws InvalidLineException {
        ConfigToken last = zone.arguments().getLast();
        Matcher rate = RATE.matcher(last.text());
        if (!rate.matches() || Integer.parseInt(rate.group(1)) == 0) {
            throw findings.refuse(last, "a rate is missing", "write for example rate=10r/s");
        }
        long unitMs = rate.group(2).equals("s") ? 1_000 : 60_000;
        long perUnit = Integer.parseInt(rate.group(1));
        long periodMs = requests * unitMs / perUnit;
        return perUnit >= unitMs && periodMs < SHORTEST_PERIOD_MS
                ? new Window(perUnit * SHORTEST_PERIOD_MS / unitMs, SHORTEST_PERIOD_MS)
                : new Window(requests, periodMs);
    }

    private int status(Level level, String name) throws InvalidLineException {
        ConfigToken token = level.value(name).orElse(null);
        return token == null ? 503 : Quantities.number(token, token.text(), 400, 599, findings);
    }
}

package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writer of the rules for {@code limit_req}, which the runtime applies, and translator of {@code
 * limit_conn} to stick tables.
 */
final class Limits {

    private static final String ZONE = "zone=";

    /** Number of counters that a request can track at once. */
    private static final int COUNTERS = 3;

    private static final int MAX_COUNT = 1_000_000;

    private final Map<String, Directive> zones;
    private final NginxDiagnostics findings;
    private final Map<String, Section> tables = new LinkedHashMap<>();

    /**
     * Creates a translator.
     *
     * @param zones the {@code limit_conn_zone} lines by zone name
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
        ConfigToken limited = level.value("limit_req").orElse(null);
        if (limited != null) {
            String rejected = "var(" + NginxScope.RequestLimits.REJECTED + ")";
            rules.add(guard, limited, "http-request", "nginx-limit-req");
            responses.error(
                    guard.and(rejected, "-m", "bool"), limited, status(level, "limit_req_status"));
        }
        int counter = 0;
        for (Directive line : level.all("limit_conn")) {
            int max = Quantities.number(line.at(1), line.text(1), 1, MAX_COUNT, findings);
            Directive zone = zone(line, counter);
            String table = "limit-" + zone(line);
            table(zone, table, 60_000, "conn_cur");
            RuleCondition here = track(zone, counter, table, guard, text, rules);
            String open = "sc%d_conn_cur(%s)".formatted(counter, table);
            RuleCondition exceeded = here.and(open, "gt", "" + max);
            boolean dryRun = level.isOn("limit_conn_dry_run", false);
            rules.logError(
                    exceeded,
                    line.at(0),
                    logLevel(level, "limit_conn_log_level", findings),
                    "limiting connections%s by zone \"%s\""
                            .formatted(dryRun ? ", dry run," : "", zone(line)));
            if (!dryRun) {
                responses.error(exceeded, line.at(0), status(level, "limit_conn_status"));
            }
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

    /** Returns the severity with which rejections are logged. */
    static int logLevel(Level level, String name, NginxDiagnostics findings)
            throws InvalidLineException {
        ConfigToken token = level.value(name).orElse(null);
        return token == null ? NginxLog.ERROR : LogTargets.level(token, token.text(), findings);
    }

    private int status(Level level, String name) throws InvalidLineException {
        ConfigToken token = level.value(name).orElse(null);
        return token == null ? 503 : Quantities.number(token, token.text(), 400, 599, findings);
    }
}

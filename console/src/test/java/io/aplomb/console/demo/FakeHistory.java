package io.aplomb.console.demo;

import com.google.gson.Gson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Fake incidents, availability and findings, in the real program's JSON format. */
final class FakeHistory {

    private static final long MINUTE_MS = 60_000;
    private static final long DIES_MS = 30_000;
    private static final long OUTAGE_MS = 15_000;
    private static final int MAX_INCIDENTS = 50;

    private final Gson gson = new Gson();
    private final long startMs;

    FakeHistory(long startMs) {
        this.startMs = startMs;
    }

    /**
     * Returns one incident per minute for the failing server, and an earlier virtual IP failover.
     */
    String incidents(Duration since, long nowMs) {
        List<Object> incidents = new ArrayList<>();
        long firstMs = nowMs - since.toMillis();
        for (long minute = (nowMs - startMs) / MINUTE_MS; minute >= 0; minute--) {
            long atMs = startMs + minute * MINUTE_MS + DIES_MS;
            if (atMs > nowMs || incidents.size() >= MAX_INCIDENTS) {
                continue;
            }
            if (atMs >= firstMs) {
                incidents.add(
                        incident(
                                atMs,
                                "balancer-1",
                                "shop/shop-07",
                                List.of(
                                        "server shop/shop-07 fails its checks (Connection refused)",
                                        "server shop/shop-07 is down (Connection refused)",
                                        "https://www.example.org/ is available again"),
                                nowMs));
            }
        }
        long movedMs = startMs - 3 * MINUTE_MS;
        if (movedMs >= firstMs) {
            incidents.add(
                    incident(
                            movedMs,
                            "balancer-2",
                            "VI_1",
                            List.of(
                                    "balancer-2 must give up the address of VI_1 (link down)",
                                    "the master of VI_1 has been silent for 213 ms",
                                    "https://www.example.org/ is available again"),
                            nowMs));
        }
        return gson.toJson(incidents);
    }

    private static Map<String, Object> incident(
            long atMs, String node, String subject, List<String> sentences, long nowMs) {
        Map<String, Object> incident = new LinkedHashMap<>();
        boolean ongoing = nowMs < atMs + OUTAGE_MS;
        incident.put("begin", Instant.ofEpochMilli(atMs).toString());
        incident.put("title", localized("413 ms of downtime"));
        incident.put(
                "summary",
                Map.of(
                        "en",
                        List.of("https://www.example.org/ was unavailable for 413 ms."),
                        "fr",
                        List.of("https://www.example.org/ a été indisponible pendant 413 ms.")));
        incident.put("orderly", false);
        incident.put("goesOn", ongoing);
        incident.put("outageMs", 412.5);
        incident.put(
                "phases",
                List.of(
                        step("cause", 0, 0, sentences.get(0), subject, node),
                        step("detection", 212.5, 212.5, sentences.get(1), subject, node),
                        step("answer", 412.5, 200, sentences.get(2), subject, node)));
        incident.put("outages", List.of(Map.of("subject", subject, "measured", true, "ms", 412.5)));
        incident.put("untroubled", List.of("api"));
        incident.put("requests", Map.of("requests", 1_204, "failed", 3));
        incident.put("lost", List.of());
        incident.put(
                "events",
                List.of(
                        Map.of(
                                "atMs",
                                212.5,
                                "time",
                                Instant.ofEpochMilli(atMs + 212).toString(),
                                "node",
                                node,
                                "component",
                                "proxy",
                                "kind",
                                "server-down",
                                "subject",
                                subject,
                                "says",
                                localized(sentences.get(1)))));
        return incident;
    }

    private static Map<String, Object> step(
            String phase,
            double atMs,
            double costMs,
            String sentence,
            String subject,
            String node) {
        return Map.of(
                "phase",
                phase,
                "atMs",
                atMs,
                "costMs",
                costMs,
                "subject",
                subject,
                "node",
                node,
                "says",
                localized(sentence));
    }

    /** Uses the same text for English and French. */
    private static Map<String, String> localized(String text) {
        return Map.of("en", text, "fr", text);
    }

    String availability(Duration since, long nowMs) {
        long fromMs = nowMs - since.toMillis();
        List<Object> services =
                List.of(
                        service("http", "shop", "application", 0.99987, fromMs, nowMs),
                        service("smtp", "mail", "application", 0.9991, fromMs, nowMs),
                        service("sql", "databases", "database", 0.99999, fromMs, nowMs),
                        service("ping", "balancers", "network", 0.98, fromMs, nowMs));
        List<Object> layers =
                List.of(
                        service("application", "", "application", 0.9991, fromMs, nowMs),
                        service("database", "", "database", 0.99999, fromMs, nowMs),
                        service("network", "", "network", 0.98, fromMs, nowMs));
        List<Object> classes = new ArrayList<>();
        List<String> names =
                List.of(
                        "Unmanaged",
                        "Managed",
                        "Well managed",
                        "Fault tolerant",
                        "High availability",
                        "Very high availability",
                        "Ultra availability");
        for (int number = 1; number <= names.size(); number++) {
            double down = Math.pow(10, -number);
            classes.add(
                    Map.of(
                            "number", number,
                            "name", names.get(number - 1),
                            "availability", 1 - down,
                            "downtimePerYearMs", Math.round(down * 365 * 86_400_000L),
                            "downtimePerMonthMs", Math.round(down * 30 * 86_400_000L)));
        }
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("fromMs", fromMs);
        all.put("toMs", nowMs);
        all.put("services", services);
        all.put("layers", layers);
        all.put("classes", classes);
        return gson.toJson(all);
    }

    private static Map<String, Object> service(
            String name, String group, String layer, double availability, long fromMs, long toMs) {
        long spanMs = toMs - fromMs;
        long downMs = Math.round((1 - availability) * spanMs);
        long middleMs = fromMs + spanMs / 2;
        int number = (int) Math.floor(-Math.log10(1 - availability));
        Map<String, Object> service = new LinkedHashMap<>();
        service.put("name", name);
        service.put("group", group);
        service.put("layer", layer);
        service.put("availability", availability);
        service.put("downMs", downMs);
        service.put("outages", 2);
        service.put("mtbfMs", (spanMs - downMs) / 2);
        service.put("mttrMs", downMs / 2);
        service.put("class", number);
        service.put("className", "Class " + number);
        service.put("target", 0.999);
        service.put("budgetLeftMs", Math.round(0.001 * spanMs) - downMs);
        service.put(
                "periods",
                List.of(
                        Map.of("fromMs", fromMs, "toMs", middleMs, "state", "up"),
                        Map.of("fromMs", middleMs, "toMs", middleMs + downMs, "state", "down"),
                        Map.of("fromMs", middleMs + downMs, "toMs", toMs, "state", "up")));
        return service;
    }

    String findings() {
        return gson.toJson(
                List.of(
                        finding("balancer-1", "clock", "fine", "The clock is right", "", ""),
                        finding(
                                "balancer-2",
                                "limits",
                                "warning",
                                "Too few open files are allowed",
                                "The limit is 1024, and the load balancer may need 40096.",
                                "ulimit -n 40096"),
                        finding(
                                "witness",
                                "certificate",
                                "error",
                                "A certificate ends in 3 days",
                                "/etc/ssl/www.pem ends soon.",
                                "Renew it.")));
    }

    private static Map<String, Object> finding(
            String machine, String id, String severity, String title, String detail, String fix) {
        return Map.of(
                "machine",
                machine,
                "id",
                id,
                "severity",
                severity,
                "title",
                title,
                "detail",
                detail,
                "fix",
                fix);
    }
}

package io.aplomb.console.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.LogSearch;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.Kind;
import io.aplomb.console.api.ApiOperation.Query;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.live.PlatformView;
import io.aplomb.console.live.Plots;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** API operations that report the current and past status of the platform. */
final class PlatformOperations {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final int HOUR_S = 3_600;
    private static final int LINES = 200;
    private static final int PLOT_POINTS = 240;

    /** Enough for interactive reading; use the machine's own tools for more. */
    private static final int MAX_LINES = 5_000;

    private final ApiServices services;

    PlatformOperations(ApiServices services) {
        this.services = services;
    }

    /** Log lines, oldest first. */
    record Lines(List<String> lines) {}

    /** The applications, by name. */
    record Applications(List<ApplicationStatus> applications) {}

    void addTo(RoutingTable table) {
        table.get(
                "/platform",
                Role.VIEWER,
                "Returns the status of all machines, proxies and cluster resources.",
                PlatformView.class,
                _ -> JsonResponses.reply(PlatformView.of(services.live().snapshot())));
        table.get(
                "/events",
                Role.VIEWER,
                "Streams the status as server-sent events: a full snapshot, then patches.",
                Reply.Stream.class,
                this::events);
        table.get(
                "/statistics",
                Role.VIEWER,
                "Returns up to an hour of statistics for every frontend and backend.",
                List.of(new Query("seconds", Kind.NUMBER, "3600", "period up to now")),
                Plots.class,
                call ->
                        JsonResponses.reply(
                                services.live()
                                        .statistics()
                                        .plots(call.number("seconds", HOUR_S, HOUR_S))));
        table.get(
                "/timeline",
                Role.VIEWER,
                "Returns the incidents, newest first, with the duration of each phase.",
                List.of(new Query("since", Kind.TIME, "24h", "period up to now")),
                JsonArray.class,
                call -> JsonResponses.text(services.platform().incidents(call.time("since", DAY))));
        table.get(
                "/availability",
                Role.VIEWER,
                "Returns the measured availability of every monitored service.",
                List.of(new Query("since", Kind.TIME, "30d", "period up to now")),
                JsonObject.class,
                call ->
                        JsonResponses.text(
                                services.platform().availability(call.time("since", MONTH))));
        table.get(
                "/findings",
                Role.VIEWER,
                "Returns the findings of aplomb doctor for every machine.",
                List.of(new Query("language", Kind.TEXT, "en", "en or fr")),
                JsonArray.class,
                call ->
                        JsonResponses.text(
                                services.platform()
                                        .findings("fr".equals(call.queries().get("language")))));
        table.get(
                "/logs/{machine}",
                Role.OPERATOR,
                "Returns the latest log lines of a machine's processes.",
                List.of(new Query("lines", Kind.NUMBER, "200", "number of lines")),
                Lines.class,
                this::log);
        table.get(
                "/databases/{database}/workload/{node}",
                Role.OPERATOR,
                "Returns a server's slowest and most frequent statements, and its waits for locks.",
                DatabaseWorkload.class,
                this::workload);
        addApplications(table);
    }

    private void addApplications(RoutingTable table) {
        table.get(
                "/history",
                Role.VIEWER,
                "Returns the load, the requests and the events of a platform's last 30 days.",
                List.of(
                        new Query("since", Kind.TIME, "24h", "age of the beginning"),
                        new Query("until", Kind.TIME, "1s", "age of the end")),
                JsonObject.class,
                this::history);
        table.get(
                "/applications",
                Role.VIEWER,
                "Returns each application with its release, instances, workers and jobs.",
                Applications.class,
                _ -> JsonResponses.reply(new Applications(services.platform().applications())));
        table.get(
                "/applications/{application}/logs",
                Role.OPERATOR,
                "Returns the latest lines of an application's output on all machines.",
                List.of(
                        new Query("lines", Kind.NUMBER, "200", "number of lines"),
                        new Query("since", Kind.TIME, "14d", "age of the oldest line"),
                        new Query("until", Kind.TIME, "1s", "age of the newest line"),
                        new Query("text", Kind.TEXT, "", "part of each line, in any case"),
                        new Query(
                                "status",
                                Kind.TEXT,
                                "",
                                "selects requests by the first digits of their status"),
                        new Query(
                                "slower",
                                Kind.NUMBER,
                                "1000",
                                "selects requests of at least so many milliseconds")),
                Lines.class,
                this::applicationLog);
    }

    private Reply history(ApiCall call) throws IOException, HttpStatusException {
        long nowMs = System.currentTimeMillis();
        return JsonResponses.text(
                services.platform()
                        .history(
                                nowMs - call.time("since", DAY).toMillis(),
                                nowMs - call.time("until", Duration.ZERO).toMillis(),
                                PLOT_POINTS));
    }

    private Reply workload(ApiCall call) throws IOException, HttpStatusException {
        String database = call.name("database");
        String node = call.name("node");
        new NameValidator(services.live().snapshot()).member(database, node);
        return JsonResponses.reply(services.platform().workload(database, node));
    }

    private Reply applicationLog(ApiCall call) throws IOException, HttpStatusException {
        String name = call.name("application");
        NameValidator.check(
                "application",
                name,
                services.platform().applications().stream().map(ApplicationStatus::name));
        long nowMs = System.currentTimeMillis();
        Map<String, String> queries = call.queries();
        LogSearch search =
                new LogSearch(
                        name,
                        call.number("lines", LINES, MAX_LINES),
                        nowMs - call.time("since", MONTH).toMillis(),
                        queries.containsKey("until")
                                ? nowMs - call.time("until", DAY).toMillis()
                                : 0,
                        queries.getOrDefault("text", ""),
                        queries.getOrDefault("status", ""),
                        call.number("slower", 0, Integer.MAX_VALUE));
        return JsonResponses.reply(new Lines(services.platform().applicationLog(search)));
    }

    /** Opens an event stream, which ends when the caller logs out or the token is removed. */
    private Reply events(ApiCall call) {
        return services.live().stream(
                () -> services.authenticator().isStillAuthenticated(call.request()),
                call.request().acceptsGzip());
    }

    private Reply log(ApiCall call) throws IOException, HttpStatusException {
        String machine = call.name("machine");
        new NameValidator(services.live().snapshot()).machine(machine);
        return JsonResponses.reply(
                new Lines(
                        services.platform().log(machine, call.number("lines", LINES, MAX_LINES))));
    }
}

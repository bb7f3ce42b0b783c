package io.aplomb.console.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.Picture;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.Operation.Kind;
import io.aplomb.console.api.Operation.Query;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.live.Plots;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** API operations that report the current and past status of the platform. */
final class PlatformOperations {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final int HOUR_S = 3_600;
    private static final int LINES = 200;

    /** Enough for interactive reading; use the machine's own tools for more. */
    private static final int MAX_LINES = 5_000;

    private final Services services;

    PlatformOperations(Services services) {
        this.services = services;
    }

    /** Log lines, oldest first. */
    record Lines(List<String> lines) {}

    void addTo(Operations table) {
        table.get(
                "/platform",
                Role.VIEWER,
                "Returns the status of all machines, proxies and cluster resources.",
                Picture.class,
                _ -> Json.reply(services.live().picture()));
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
                        Json.reply(
                                services.live()
                                        .statistics()
                                        .plots(call.number("seconds", HOUR_S, HOUR_S))));
        table.get(
                "/timeline",
                Role.VIEWER,
                "Returns the incidents, newest first, with the duration of each phase.",
                List.of(new Query("since", Kind.TIME, "24h", "period up to now")),
                JsonArray.class,
                call -> Json.text(services.platform().incidents(call.time("since", DAY))));
        table.get(
                "/availability",
                Role.VIEWER,
                "Returns the measured availability of every monitored service.",
                List.of(new Query("since", Kind.TIME, "30d", "period up to now")),
                JsonObject.class,
                call -> Json.text(services.platform().availability(call.time("since", MONTH))));
        table.get(
                "/findings",
                Role.VIEWER,
                "Returns the findings of aplomb doctor for every machine.",
                JsonArray.class,
                _ -> Json.text(services.platform().findings()));
        table.get(
                "/logs/{machine}",
                Role.OPERATOR,
                "Returns the latest log lines of a machine's processes.",
                List.of(new Query("lines", Kind.NUMBER, "200", "number of lines")),
                Lines.class,
                this::log);
    }

    /** Opens an event stream, which ends when the caller logs out or the token is removed. */
    private Reply events(Call call) {
        return services.live().stream(
                () -> services.door().stillKnows(call.request()), call.request().takesGzip());
    }

    private Reply log(Call call) throws IOException, RefusedException {
        String machine = call.name("machine");
        new Names(services.live().picture()).machine(machine);
        return Json.reply(
                new Lines(
                        services.platform().log(machine, call.number("lines", LINES, MAX_LINES))));
    }
}

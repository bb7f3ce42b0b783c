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

/** How all stands and stood. */
final class PlatformOperations {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final int HOUR_S = 3_600;
    private static final int LINES = 200;

    /** As much as a person scrolls through; more is for the machine's own tools. */
    private static final int MAX_LINES = 5_000;

    private final Services services;

    PlatformOperations(Services services) {
        this.services = services;
    }

    /** Lines of a log, oldest first. */
    record Lines(List<String> lines) {}

    void addTo(Operations table) {
        table.get(
                "/platform",
                Role.VIEWER,
                "How all machines, proxies and cluster resources stand now.",
                Picture.class,
                _ -> Json.reply(services.live().picture()));
        table.get(
                "/events",
                Role.VIEWER,
                "The same as a stream of server-sent events: a whole picture, then what changes.",
                Reply.Stream.class,
                this::events);
        table.get(
                "/statistics",
                Role.VIEWER,
                "An hour of every frontend and backend, for plots.",
                List.of(new Query("seconds", Kind.NUMBER, "3600", "how far back")),
                Plots.class,
                call ->
                        Json.reply(
                                services.live()
                                        .statistics()
                                        .plots(call.number("seconds", HOUR_S, HOUR_S))));
        table.get(
                "/timeline",
                Role.VIEWER,
                "Incidents, newest first, with what each phase of them cost.",
                List.of(new Query("since", Kind.TIME, "24h", "how far back")),
                JsonArray.class,
                call -> Json.text(services.platform().incidents(call.time("since", DAY))));
        table.get(
                "/availability",
                Role.VIEWER,
                "Measured availability of every monitored service.",
                List.of(new Query("since", Kind.TIME, "30d", "how far back")),
                JsonObject.class,
                call -> Json.text(services.platform().availability(call.time("since", MONTH))));
        table.get(
                "/findings",
                Role.VIEWER,
                "What aplomb doctor finds on every machine.",
                JsonArray.class,
                _ -> Json.text(services.platform().findings()));
        table.get(
                "/logs/{machine}",
                Role.OPERATOR,
                "The newest lines of what a machine's processes log.",
                List.of(new Query("lines", Kind.NUMBER, "200", "how many")),
                Lines.class,
                this::log);
    }

    /** Ends when he logs out, or his token is taken away. */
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

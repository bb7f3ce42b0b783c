package io.aplomb.monitoring.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.mon.MonFile;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Test harness that runs the monitoring on a virtual clock. Monitors respond immediately according to {@link #failing}. */
final class VirtualMon {

    /** A Monday at midnight. */
    static final long MONDAY_MS = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();

    static final int SECOND = 1000;
    static final int MINUTE = 60 * SECOND;
    static final int HOUR = 60 * MINUTE;
    static final int DAY = 24 * HOUR;

    /** Services that currently fail, with their monitor's output. */
    final Map<ServiceName, String> failing = new HashMap<>();

    /** Recorded effects with the milliseconds since the start. */
    final List<Happened> happened = new ArrayList<>();

    final MonitorConfig config;
    private Monitoring monitoring;
    private long tickMs;

    record Happened(long atMs, Effect effect) {}

    VirtualMon(String text, long seed) {
        MonFile.Read read = MonFile.read("mon.cf", text);
        assertThat(read.config()).as("%s", read.diagnostics()).isPresent();
        this.config = read.config().get();
        this.monitoring = new Monitoring(config, Memory.NONE, now(), seed);
    }

    Now now() {
        return new Now(tickMs, Instant.ofEpochMilli(MONDAY_MS + tickMs).atZone(ZoneOffset.UTC));
    }

    Monitoring monitoring() {
        return monitoring;
    }

    /** Restarts the monitoring from its serialized state. */
    void restart() {
        Memory memory = MemoryText.read(MemoryText.write(monitoring.memory()));
        assertThat(memory).isEqualTo(monitoring.memory());
        monitoring = new Monitoring(config, memory, now(), 1);
    }

    void say(Input input) {
        List<Effect> effects = new ArrayList<>(monitoring.on(input, now()));
        while (!effects.isEmpty()) {
            Effect effect = effects.removeFirst();
            happened.add(new Happened(tickMs, effect));
            if (effect instanceof Effect.Ask ask) {
                String output = failing.get(ask.service().name());
                effects.addAll(
                        monitoring.on(
                                new Input.Answered(
                                        ask.service().name(),
                                        output == null ? 0 : 1,
                                        output == null ? "" : output),
                                now()));
            }
        }
    }

    void passUntil(long untilMs) {
        while (monitoring.nextMs() <= untilMs) {
            tickMs = Math.max(tickMs, monitoring.nextMs());
            say(new Input.Tick());
        }
        tickMs = untilMs;
    }

    void pass(long ms) {
        passUntil(tickMs + ms);
    }

    /** Returns the alerts so far, as {@code kind service program}. */
    List<String> alerts() {
        return happened.stream()
                .filter(each -> each.effect() instanceof Effect.Tell)
                .map(
                        each -> {
                            Effect.Tell tell = (Effect.Tell) each.effect();
                            return "%s %s %s"
                                    .formatted(tell.kind(), tell.service(), tell.alert().program());
                        })
                .toList();
    }

    /** Returns the sequence of states measured for a service. */
    List<Presence> measured(ServiceName service) {
        return happened.stream()
                .map(Happened::effect)
                .filter(Effect.Measured.class::isInstance)
                .map(Effect.Measured.class::cast)
                .filter(each -> each.service().equals(service))
                .map(Effect.Measured::presence)
                .toList();
    }

    List<Effect.Tell> told() {
        return happened.stream()
                .map(Happened::effect)
                .filter(Effect.Tell.class::isInstance)
                .map(Effect.Tell.class::cast)
                .toList();
    }
}

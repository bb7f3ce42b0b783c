package io.aplomb.host.events;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Measurement;
import io.aplomb.api.event.EventTime;
import io.aplomb.host.json.SimpleJsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Codec for events as JSON (RFC 8259), one object per line. Enum constants are written as in {@code
 * server-down}.
 */
public final class EventLines {

    private static final String TIME = "time";
    private static final String MONOTONIC = "monotonicNs";
    private static final String BOOT = "boot";
    private static final String NODE = "node";
    private static final String COMPONENT = "component";
    private static final String KIND = "kind";
    private static final String SUBJECT = "subject";
    private static final String TEXT = "text";
    private static final String MEASUREMENTS = "figures";

    private EventLines() {}

    /** Serializes an event, with a line terminator. */
    static String line(Event event) {
        StringBuilder line = new StringBuilder();
        SimpleJsonWriter.write(line, members(event));
        return line.append('\n').toString();
    }

    /** Returns the members of an event's JSON object. */
    public static Map<String, Object> members(Event event) {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put(TIME, Instant.ofEpochMilli(event.at().wallMs()).toString());
        members.put(MONOTONIC, event.at().monotonicNs());
        members.put(BOOT, event.at().boot());
        members.put(NODE, event.node());
        members.put(COMPONENT, event.component());
        members.put(KIND, name(event.kind()));
        members.put(SUBJECT, event.subject());
        if (!event.text().isEmpty()) {
            members.put(TEXT, event.text());
        }
        if (!event.measurements().isEmpty()) {
            members.put(MEASUREMENTS, measurements(event.measurements()));
        }
        return members;
    }

    /** Returns measurements by their JSON names. */
    public static Map<String, Object> measurements(Map<Measurement, Long> measurements) {
        Map<String, Object> named = new LinkedHashMap<>();
        for (Measurement measurement : Measurement.values()) {
            Long value = measurements.get(measurement);
            if (value != null) {
                named.put(name(measurement), value);
            }
        }
        return named;
    }

    /** Parses a line; empty if it is not an event known to this version. */
    static Optional<Event> read(String line) {
        try {
            if (!(JsonParser.parseString(line) instanceof JsonObject json)) {
                return Optional.empty();
            }
            Map<Measurement, Long> measurements = new EnumMap<>(Measurement.class);
            if (json.get(MEASUREMENTS) instanceof JsonObject named) {
                named.asMap()
                        .forEach(
                                (name, value) ->
                                        measurements.put(
                                                constant(Measurement.class, name), number(value)));
            }
            return Optional.of(
                    new Event(
                            new EventTime(
                                    Instant.parse(text(json.get(TIME))).toEpochMilli(),
                                    number(json.get(MONOTONIC)),
                                    text(json.get(BOOT))),
                            text(json.get(NODE)),
                            text(json.get(COMPONENT)),
                            constant(EventKind.class, text(json.get(KIND))),
                            text(json.get(SUBJECT)),
                            json.has(TEXT) ? text(json.get(TEXT)) : "",
                            measurements));
        } catch (JsonParseException | IllegalArgumentException | DateTimeException unknown) {
            return Optional.empty();
        }
    }

    private static String text(@Nullable JsonElement node) {
        if (node instanceof JsonPrimitive value && value.isString()) {
            return value.getAsString();
        }
        throw new IllegalArgumentException("not a string");
    }

    private static long number(@Nullable JsonElement node) {
        if (node instanceof JsonPrimitive value && value.isNumber()) {
            return Long.parseLong(value.getAsString());
        }
        throw new IllegalArgumentException("not a number");
    }

    /** Returns the JSON name of a constant, such as {@code server-down}. */
    public static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) {
        return Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}

package io.aplomb.console.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.StatusValue;
import io.aplomb.console.access.Role;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Builds JSON responses. Records are serialized by their component names. */
public final class JsonResponses {

    /** The Gson instance for all console output. */
    public static final Gson GSON =
            new GsonBuilder()
                    .registerTypeHierarchyAdapter(
                            StatusValue.class,
                            (JsonSerializer<StatusValue>)
                                    (value, _, _) -> new JsonPrimitive(value.toString()))
                    .disableHtmlEscaping()
                    .registerTypeAdapter(Role.class, new RoleAdapter())
                    .registerTypeAdapter(float[].class, new PlotValuesAdapter())
                    .registerTypeHierarchyAdapter(Optional.class, new OptionalSerializer())
                    .create();

    private static final int OK = 200;
    private static final Map<String, String> HEADERS =
            Map.of("Content-Type", "application/json", "Cache-Control", "no-store");

    private JsonResponses() {}

    /** The body of an error response. */
    record ErrorBody(String error, String advice) {}

    /** Returns a 200 response with the value as its body. */
    static Reply.Buffered reply(Object value) {
        return reply(OK, value);
    }

    static Reply.Buffered reply(int status, Object value) {
        return text(status, GSON.toJson(value));
    }

    /** Returns the result of an action: status 200 if it was done, otherwise 409. */
    static Reply outcome(ActionOutcome outcome) {
        return reply(outcome.done() ? OK : HttpStatusException.CONFLICT, outcome);
    }

    /** Returns a 200 response with already serialized JSON. */
    static Reply.Buffered text(String json) {
        return text(OK, json);
    }

    private static Reply.Buffered text(int status, String json) {
        return new Reply.Buffered(status, HEADERS, json.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the error response for an exception. */
    public static Reply error(HttpStatusException refused) {
        Reply reply = reply(refused.status(), new ErrorBody(refused.reason(), refused.advice()));
        for (Map.Entry<String, String> field : refused.fields().entrySet()) {
            reply = reply.with(field.getKey(), field.getValue());
        }
        return reply;
    }

    /** Serializes roles by their lower-case names. */
    private static final class RoleAdapter extends TypeAdapter<Role> {
        @Override
        public void write(JsonWriter out, Role role) throws IOException {
            out.value(role.label());
        }

        @Override
        public Role read(JsonReader in) throws IOException {
            String label = in.nextString();
            return Role.of(label).orElseThrow(() -> new IOException("unknown role: " + label));
        }
    }

    /** Omits empty optionals. */
    private static final class OptionalSerializer implements JsonSerializer<Optional<?>> {
        @Override
        public JsonElement serialize(
                Optional<?> value, Type type, JsonSerializationContext context) {
            return value.<JsonElement>map(context::serialize).orElse(JsonNull.INSTANCE);
        }
    }

    /** Writes plot values with one decimal place, and NaN as null. */
    private static final class PlotValuesAdapter extends TypeAdapter<float[]> {
        private static final double TENTHS = 10;

        @Override
        public void write(JsonWriter out, float[] values) throws IOException {
            out.beginArray();
            for (float value : values) {
                double rounded = Math.rint(value * TENTHS) / TENTHS;
                if (Float.isNaN(value)) {
                    out.nullValue();
                } else if (rounded == Math.rint(rounded)) {
                    out.value((long) rounded);
                } else {
                    out.value(rounded);
                }
            }
            out.endArray();
        }

        @Override
        public float[] read(JsonReader in) {
            throw new UnsupportedOperationException("plot values cannot be deserialized");
        }
    }
}

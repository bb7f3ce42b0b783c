package io.aplomb.console.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import io.aplomb.api.platform.Outcome;
import io.aplomb.console.access.Role;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Builds JSON responses. Records are serialized by their component names. */
public final class Json {

    /** The Gson instance for all console output. */
    public static final Gson GSON =
            new GsonBuilder()
                    .disableHtmlEscaping()
                    .registerTypeAdapter(Role.class, new RoleWord())
                    .registerTypeAdapter(float[].class, new Figures())
                    .registerTypeHierarchyAdapter(Optional.class, new Optionals())
                    .create();

    private static final int OK = 200;
    private static final int CONFLICT = 409;
    private static final Map<String, String> HEAD =
            Map.of("Content-Type", "application/json", "Cache-Control", "no-store");

    private Json() {}

    /** The body of an error response. */
    record Fault(String error, String advice) {}

    /** Returns a 200 response with the value as its body. */
    static Reply.Whole reply(Object value) {
        return reply(OK, value);
    }

    static Reply.Whole reply(int status, Object value) {
        return text(status, GSON.toJson(value));
    }

    /** Returns the result of an action: status 200 if it was done, otherwise 409. */
    static Reply outcome(Outcome outcome) {
        return reply(outcome.done() ? OK : CONFLICT, outcome);
    }

    /** Returns a 200 response with already serialized JSON. */
    static Reply.Whole text(String json) {
        return text(OK, json);
    }

    private static Reply.Whole text(int status, String json) {
        return new Reply.Whole(status, HEAD, json.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the error response for an exception. */
    public static Reply refusal(RefusedException refused) {
        Reply reply = reply(refused.status(), new Fault(refused.reason(), refused.advice()));
        for (Map.Entry<String, String> field : refused.fields().entrySet()) {
            reply = reply.with(field.getKey(), field.getValue());
        }
        return reply;
    }

    /** Serializes roles by their lower-case names. */
    private static final class RoleWord extends TypeAdapter<Role> {
        @Override
        public void write(JsonWriter out, Role role) throws IOException {
            out.value(role.word());
        }

        @Override
        public Role read(JsonReader in) throws IOException {
            String word = in.nextString();
            return Role.of(word).orElseThrow(() -> new IOException("unknown role: " + word));
        }
    }

    /** Omits empty optionals. */
    private static final class Optionals implements JsonSerializer<Optional<?>> {
        @Override
        public JsonElement serialize(
                Optional<?> value, Type type, JsonSerializationContext context) {
            return value.<JsonElement>map(context::serialize).orElse(JsonNull.INSTANCE);
        }
    }

    /** Writes plot values with one decimal place, and NaN as null. */
    private static final class Figures extends TypeAdapter<float[]> {
        private static final double TENTHS = 10;

        @Override
        public void write(JsonWriter out, float[] figures) throws IOException {
            out.beginArray();
            for (float figure : figures) {
                double rounded = Math.rint(figure * TENTHS) / TENTHS;
                if (Float.isNaN(figure)) {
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

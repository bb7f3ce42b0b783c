package io.aplomb.host.control;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializationContext;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.aplomb.api.platform.Action;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The platform's records as JSON, between processes and machines: components by name, enums by
 * name, an action with its {@code kind}. Any thread.
 */
public final class PlatformJson {

    private static final String KIND = "kind";

    private static final Gson GSON =
            new GsonBuilder()
                    .disableHtmlEscaping()
                    .serializeNulls()
                    .registerTypeAdapterFactory(new Optionals())
                    .registerTypeAdapter(Action.class, new Actions())
                    .create();

    private PlatformJson() {}

    /** One line, without its end. */
    public static String write(Object value) {
        return GSON.toJson(value, value instanceof Action ? Action.class : value.getClass());
    }

    /**
     * What {@link #write} wrote.
     *
     * @throws IOException for anything else, as a process of another version may say it
     */
    public static <T> T read(String text, Class<T> type) throws IOException {
        try {
            T value = GSON.fromJson(text, type);
            if (value == null) {
                throw new IOException("an empty answer instead of " + type.getSimpleName());
            }
            return value;
        } catch (JsonParseException | NullPointerException | IllegalArgumentException foreign) {
            throw new IOException(
                    "no %s, perhaps of another version: %s"
                            .formatted(type.getSimpleName(), foreign.getMessage()),
                    foreign);
        } catch (RuntimeException refused) {
            // A record's own check fails inside of Gson, which wraps it.
            throw new IOException(
                    "no %s: %s".formatted(type.getSimpleName(), refused.getMessage()), refused);
        }
    }

    /** An empty one is null, and is written, or a record would get null for it. */
    private static final class Optionals implements TypeAdapterFactory {

        @Override
        @SuppressWarnings("unchecked") // the type says that T is an Optional
        public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
            return type.getRawType() == Optional.class
                            && type.getType() instanceof ParameterizedType wrapped
                    ? (TypeAdapter<T>)
                            adapter(
                                    gson.getAdapter(
                                            TypeToken.get(wrapped.getActualTypeArguments()[0])))
                    : null;
        }

        private static <V> TypeAdapter<Optional<V>> adapter(TypeAdapter<V> inner) {
            return new TypeAdapter<>() {
                @Override
                public void write(JsonWriter out, Optional<V> value) throws IOException {
                    if (value.isPresent()) {
                        inner.write(out, value.get());
                    } else {
                        JsonWriter _ = out.nullValue();
                    }
                }

                @Override
                public Optional<V> read(JsonReader in) throws IOException {
                    if (in.peek() == JsonToken.NULL) {
                        in.nextNull();
                        return Optional.empty();
                    }
                    return Optional.of(inner.read(in));
                }
            };
        }
    }

    /** The name of the record tells which action it is. */
    private static final class Actions implements JsonSerializer<Action>, JsonDeserializer<Action> {

        @Override
        public JsonElement serialize(Action action, Type type, JsonSerializationContext context) {
            JsonObject json = context.serialize(action, action.getClass()).getAsJsonObject();
            json.addProperty(KIND, action.getClass().getSimpleName());
            return json;
        }

        @Override
        public Action deserialize(JsonElement json, Type type, JsonDeserializationContext context) {
            JsonElement kind = json.getAsJsonObject().get(KIND);
            for (Class<?> each : Action.class.getPermittedSubclasses()) {
                if (kind != null && each.getSimpleName().equals(kind.getAsString())) {
                    return (Action) context.deserialize(json, each);
                }
            }
            throw new JsonParseException("there is no action " + kind);
        }
    }
}

package io.aplomb.host.rpc;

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
import io.aplomb.api.platform.StatusValue;
import io.aplomb.base.Bytes;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * JSON codec for the platform records exchanged between processes and machines. Components and enum
 * constants are written by name, a {@link StatusValue} by its label, and actions carry a {@code
 * kind}. Thread-safe.
 */
public final class Json {

    private static final String KIND = "kind";

    private static final Gson GSON =
            new GsonBuilder()
                    .disableHtmlEscaping()
                    .serializeNulls()
                    .registerTypeAdapterFactory(new OptionalAdapterFactory())
                    .registerTypeAdapterFactory(Json::statusValue)
                    .registerTypeAdapter(Action.class, new ActionAdapter())
                    .registerTypeHierarchyAdapter(Path.class, text(Path::toString, Path::of))
                    .registerTypeAdapter(
                            Bytes.class,
                            text(
                                    (Bytes bytes) ->
                                            Base64.getEncoder().encodeToString(bytes.toArray()),
                                    encoded -> Bytes.of(Base64.getDecoder().decode(encoded))))
                    .registerTypeAdapter(
                            OptionalInt.class,
                            text(
                                    (OptionalInt number) ->
                                            number.isPresent()
                                                    ? Integer.toString(number.getAsInt())
                                                    : "",
                                    digits ->
                                            digits.isEmpty()
                                                    ? OptionalInt.empty()
                                                    : OptionalInt.of(Integer.parseInt(digits))))
                    .create();

    private Json() {}

    /** Serializes a value to one line, without a line terminator. */
    public static String write(Object value) {
        return GSON.toJson(value, value instanceof Action ? Action.class : value.getClass());
    }

    /**
     * Parses the output of {@link #write}.
     *
     * @throws IOException if the text is invalid, for example because it comes from another version
     */
    public static <T> T read(String text, Class<T> type) throws IOException {
        try {
            T value = GSON.fromJson(text, type);
            if (value == null) {
                throw new IOException("empty response instead of " + type.getSimpleName());
            }
            return value;
        } catch (JsonParseException | NullPointerException | IllegalArgumentException malformed) {
            throw new IOException(
                    "invalid %s, perhaps from another version: %s"
                            .formatted(type.getSimpleName(), malformed.getMessage()),
                    malformed);
        } catch (RuntimeException refused) {
            // Gson wraps exceptions thrown by a record's constructor.
            throw new IOException(
                    "invalid %s: %s".formatted(type.getSimpleName(), refused.getMessage()),
                    refused);
        }
    }

    /** Returns the adapter for a {@link StatusValue}, or null for any other type. */
    private static <T> @Nullable TypeAdapter<T> statusValue(Gson unused, TypeToken<T> type) {
        if (!StatusValue.class.isAssignableFrom(type.getRawType())) {
            return null;
        }
        @SuppressWarnings("unchecked") // The raw type of an enum is the type itself.
        List<T> constants = (List<T>) List.of(type.getRawType().getEnumConstants());
        return text(
                String::valueOf,
                label ->
                        constants.stream()
                                .filter(each -> label.equals(String.valueOf(each)))
                                .findFirst()
                                .orElseThrow(
                                        () -> new JsonParseException("unknown value " + label)));
    }

    /** Returns an adapter for a type that is written as a string. */
    private static <T> TypeAdapter<T> text(Function<T, String> format, Function<String, T> parse) {
        return new TypeAdapter<T>() {
            @Override
            public void write(JsonWriter out, T value) throws IOException {
                out.value(format.apply(value));
            }

            @Override
            public T read(JsonReader in) throws IOException {
                return parse.apply(in.nextString());
            }
        }.nullSafe();
    }

    /**
     * Writes an empty optional as an explicit null; if it were omitted, the record would be read
     * back with a null component.
     */
    private static final class OptionalAdapterFactory implements TypeAdapterFactory {

        @Override
        @SuppressWarnings("unchecked") // The type token guarantees that T is an Optional.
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
                        out.nullValue();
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

    /** Uses the record's simple name as the action's kind. */
    private static final class ActionAdapter
            implements JsonSerializer<Action>, JsonDeserializer<Action> {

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

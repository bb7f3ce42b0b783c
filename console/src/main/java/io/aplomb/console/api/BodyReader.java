package io.aplomb.console.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.aplomb.base.Suggestions;
import io.aplomb.console.access.Role;
import io.aplomb.console.http.RefusedException;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Strict parser from a JSON request body to a record: every component must be present with the right type, and unknown members are rejected. Supported component types are strings, integers, roles, lists of strings, and {@link Optional} of these. A missing list is empty. */
final class BodyReader {

    private BodyReader() {}

    /** Parses a body. An empty body counts as an empty object. */
    static Record read(byte[] octets, Class<? extends Record> type) throws RefusedException {
        String text = text(octets);
        JsonObject object = text.isBlank() ? new JsonObject() : object(text);
        RecordComponent[] components = type.getRecordComponents();
        List<String> names = Arrays.stream(components).map(RecordComponent::getName).toList();
        for (String name : object.keySet()) {
            if (!names.contains(name)) {
                throw new RefusedException(
                        RefusedException.BAD_REQUEST,
                        "Unknown field '" + name + "'.",
                        Suggestions.advice(name, names));
            }
        }
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            values[i] = value(name, object.get(name), components[i].getGenericType());
        }
        return make(type, components, values);
    }

    private static String text(byte[] octets) throws RefusedException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
        } catch (CharacterCodingException otherwise) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST, "The request is not valid UTF-8.", "");
        }
    }

    private static JsonObject object(String text) throws RefusedException {
        try (JsonReader reader = new JsonReader(new StringReader(text))) {
            reader.setStrictness(Strictness.STRICT);
            JsonElement element = JsonParser.parseReader(reader);
            if (element instanceof JsonObject object && reader.peek() == JsonToken.END_DOCUMENT) {
                return object;
            }
        } catch (IOException | JsonParseException malformed) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST,
                    "The request is not JSON: " + firstLine(malformed.getMessage()),
                    "");
        }
        throw new RefusedException(
                RefusedException.BAD_REQUEST, "The request must be one JSON object.", "");
    }

    private static String firstLine(@Nullable String message) {
        return message == null ? "unexpected end of input" : message.lines().findFirst().orElse("");
    }

    private static Object value(String name, @Nullable JsonElement json, Type type)
            throws RefusedException {
        boolean there = json != null && !json.isJsonNull();
        if (type instanceof ParameterizedType generic) {
            if (generic.getRawType() == Optional.class) {
                return there
                        ? Optional.of(value(name, json, generic.getActualTypeArguments()[0]))
                        : Optional.empty();
            }
            return there ? texts(name, json) : List.of();
        }
        if (!there) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST, "'" + name + "' is missing.", "");
        }
        if (type == int.class) {
            return number(name, json);
        }
        String text = string(name, json);
        if (type == Role.class) {
            return Role.of(text).orElseThrow(() -> wrong(name, "viewer, operator or admin"));
        }
        return text;
    }

    private static List<String> texts(String name, @Nullable JsonElement json)
            throws RefusedException {
        if (!(json instanceof JsonArray array)) {
            throw wrong(name, "an array of strings");
        }
        List<String> texts = new ArrayList<>(array.size());
        for (JsonElement element : array) {
            texts.add(string(name, element));
        }
        return texts;
    }

    private static String string(String name, @Nullable JsonElement json) throws RefusedException {
        if (!(json instanceof JsonPrimitive primitive) || !primitive.isString()) {
            throw wrong(name, "a string");
        }
        String text = primitive.getAsString();
        // JSON can express an unpaired surrogate, which UTF-8 cannot encode (RFC 8259, section
        // 8.2).
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw wrong(name, "valid Unicode");
        }
        return text;
    }

    private static int number(String name, @Nullable JsonElement json) throws RefusedException {
        if (json instanceof JsonPrimitive primitive && primitive.isNumber()) {
            try {
                return primitive.getAsBigDecimal().intValueExact();
            } catch (ArithmeticException | NumberFormatException fraction) {
                throw wrong(name, "a whole number");
            }
        }
        throw wrong(name, "a whole number");
    }

    private static RefusedException wrong(String name, String wanted) {
        return new RefusedException(
                RefusedException.BAD_REQUEST, "'" + name + "' must be " + wanted + ".", "");
    }

    private static Record make(
            Class<? extends Record> type, RecordComponent[] components, Object[] values) {
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new);
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("every record has a canonical constructor", impossible);
        }
    }
}

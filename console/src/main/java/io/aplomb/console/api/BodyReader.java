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
import io.aplomb.console.http.HttpStatusException;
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

/**
 * Strict parser from a JSON request body to a record: every component must be present with the
 * right type, and unknown members are rejected. Supported component types are strings, integers,
 * roles, lists of strings, and {@link Optional} of these. A missing list is empty.
 */
final class BodyReader {

    private BodyReader() {}

    /** Parses a body. An empty body counts as an empty object. */
    static Record read(byte[] bytes, Class<? extends Record> type) throws HttpStatusException {
        String text = text(bytes);
        JsonObject object = text.isBlank() ? new JsonObject() : object(text);
        RecordComponent[] components = type.getRecordComponents();
        List<String> names = Arrays.stream(components).map(RecordComponent::getName).toList();
        for (String name : object.keySet()) {
            if (!names.contains(name)) {
                throw new HttpStatusException(
                        HttpStatusException.BAD_REQUEST,
                        "Unknown field '" + name + "'.",
                        Suggestions.advice(name, names));
            }
        }
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            values[i] = value(name, object.get(name), components[i].getGenericType());
        }
        return instantiate(type, components, values);
    }

    private static String text(byte[] bytes) throws HttpStatusException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException malformed) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST, "The request is not valid UTF-8.", "");
        }
    }

    private static JsonObject object(String text) throws HttpStatusException {
        try (JsonReader reader = new JsonReader(new StringReader(text))) {
            reader.setStrictness(Strictness.STRICT);
            JsonElement element = JsonParser.parseReader(reader);
            if (element instanceof JsonObject object && reader.peek() == JsonToken.END_DOCUMENT) {
                return object;
            }
        } catch (IOException | JsonParseException malformed) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST,
                    "The request is not JSON: " + firstLine(malformed.getMessage()),
                    "");
        }
        throw new HttpStatusException(
                HttpStatusException.BAD_REQUEST, "The request must be one JSON object.", "");
    }

    private static String firstLine(@Nullable String message) {
        return message == null ? "unexpected end of input" : message.lines().findFirst().orElse("");
    }

    private static Object value(String name, @Nullable JsonElement json, Type type)
            throws HttpStatusException {
        boolean present = json != null && !json.isJsonNull();
        if (type instanceof ParameterizedType generic) {
            if (generic.getRawType() == Optional.class) {
                return present
                        ? Optional.of(value(name, json, generic.getActualTypeArguments()[0]))
                        : Optional.empty();
            }
            return present ? strings(name, json) : List.of();
        }
        if (!present) {
            throw new HttpStatusException(
                    HttpStatusException.BAD_REQUEST, "'" + name + "' is missing.", "");
        }
        if (type == int.class) {
            return number(name, json);
        }
        String text = string(name, json);
        if (type == Role.class) {
            return Role.of(text).orElseThrow(() -> typeError(name, "viewer, operator or admin"));
        }
        return text;
    }

    private static List<String> strings(String name, @Nullable JsonElement json)
            throws HttpStatusException {
        if (!(json instanceof JsonArray array)) {
            throw typeError(name, "an array of strings");
        }
        List<String> strings = new ArrayList<>(array.size());
        for (JsonElement element : array) {
            strings.add(string(name, element));
        }
        return strings;
    }

    private static String string(String name, @Nullable JsonElement json)
            throws HttpStatusException {
        if (!(json instanceof JsonPrimitive primitive) || !primitive.isString()) {
            throw typeError(name, "a string");
        }
        String text = primitive.getAsString();
        // JSON can express an unpaired surrogate, which UTF-8 cannot encode (RFC 8259, section
        // 8.2).
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw typeError(name, "valid Unicode");
        }
        return text;
    }

    private static int number(String name, @Nullable JsonElement json) throws HttpStatusException {
        if (json instanceof JsonPrimitive primitive && primitive.isNumber()) {
            try {
                return primitive.getAsBigDecimal().intValueExact();
            } catch (ArithmeticException | NumberFormatException fraction) {
                throw typeError(name, "a whole number");
            }
        }
        throw typeError(name, "a whole number");
    }

    private static HttpStatusException typeError(String name, String expected) {
        return new HttpStatusException(
                HttpStatusException.BAD_REQUEST, "'" + name + "' must be " + expected + ".", "");
    }

    private static Record instantiate(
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

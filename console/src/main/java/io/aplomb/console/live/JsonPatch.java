package io.aplomb.console.live;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the difference between two JSON trees as a JSON Patch (RFC 6902) with the operations
 * {@code add}, {@code remove} and {@code replace}.
 *
 * <p>An object or array is replaced as a whole if that is shorter than listing its changes.
 *
 * <p>Array elements with a {@code name} or {@code id} are matched by it, so deleting a server takes
 * one {@code remove} instead of replacing all later elements.
 */
final class JsonPatch {

    private static final List<String> IDENTITIES = List.of("name", "id", "processId");

    /** The length of an operation without its path and value. */
    private static final int FRAME_CHARS = 36;

    private static final int NUMBER_CHARS = 4;

    private final JsonArray operations = new JsonArray();

    /** The approximate length of all operations so far. */
    private long chars;

    private JsonPatch() {}

    /**
     * Returns the operations that transform the first tree into the second; empty if they are
     * equal.
     */
    public static JsonArray between(JsonElement before, JsonElement after) {
        JsonPatch patch = new JsonPatch();
        patch.compare("", before, after);
        return patch.operations;
    }

    private void compare(String path, JsonElement before, JsonElement after) {
        int first = operations.size();
        long charsBefore = chars;
        if (before instanceof JsonObject old && after instanceof JsonObject fresh) {
            compareObjects(path, old, fresh);
        } else if (before instanceof JsonArray old && after instanceof JsonArray fresh) {
            compareArrays(path, old, fresh);
        } else if (!before.equals(after)) {
            addOperation("replace", path, after);
        }
        if (operations.size() > first + 1) {
            shorten(path, after, first, charsBefore);
        }
    }

    /**
     * Replaces the operations from index {@code first} on with a single one, if that is shorter.
     */
    private void shorten(String path, JsonElement after, int first, long charsBefore) {
        long several = chars - charsBefore;
        if (FRAME_CHARS + path.length() + chars(after, several) >= several) {
            return;
        }
        while (operations.size() > first) {
            operations.remove(operations.size() - 1);
        }
        chars = charsBefore;
        addOperation("replace", path, after);
    }

    private void compareObjects(String path, JsonObject before, JsonObject after) {
        for (String name : before.keySet()) {
            if (!after.has(name)) {
                addOperation("remove", path + "/" + escape(name), null);
            }
        }
        for (Map.Entry<String, JsonElement> member : after.entrySet()) {
            String memberPath = path + "/" + escape(member.getKey());
            JsonElement old = before.get(member.getKey());
            if (old == null) {
                addOperation("add", memberPath, member.getValue());
            } else {
                compare(memberPath, old, member.getValue());
            }
        }
    }

    private void compareArrays(String path, JsonArray before, JsonArray after) {
        List<Object> oldKeys = identities(before);
        List<Object> newKeys = identities(after);
        List<Object> retained = new ArrayList<>(oldKeys);
        retained.retainAll(new HashSet<>(newKeys));
        List<Object> sameOrder = new ArrayList<>(newKeys);
        sameOrder.retainAll(new HashSet<>(oldKeys));
        if (!retained.equals(sameOrder)) {
            addOperation("replace", path, after);
            return;
        }
        List<JsonElement> left = new ArrayList<>(before.asList());
        Set<Object> known = new HashSet<>(retained);
        for (int i = oldKeys.size() - 1; i >= 0; i--) {
            if (!known.contains(oldKeys.get(i))) {
                addOperation("remove", path + "/" + i, null);
                left.remove(i);
            }
        }
        int next = 0;
        for (int i = 0; i < newKeys.size(); i++) {
            if (known.contains(newKeys.get(i))) {
                compare(path + "/" + i, left.get(next++), after.get(i));
            } else {
                addOperation("add", path + "/" + i, after.get(i));
            }
        }
    }

    /**
     * Returns the key of each element: its name, or its index if it has none or names are not
     * unique.
     */
    private static List<Object> identities(JsonArray array) {
        List<Object> identities = new ArrayList<>(array.size());
        for (int i = 0; i < array.size(); i++) {
            identities.add(Objects.requireNonNullElse(identity(array.get(i)), i));
        }
        if (new HashSet<>(identities).size() < identities.size()) {
            identities.clear();
            for (int i = 0; i < array.size(); i++) {
                identities.add(i);
            }
        }
        return identities;
    }

    private static @Nullable Object identity(JsonElement element) {
        if (element instanceof JsonObject object) {
            for (String name : IDENTITIES) {
                JsonElement value = object.get(name);
                if (value != null && value.isJsonPrimitive()) {
                    return value.getAsString();
                }
            }
        }
        return null;
    }

    private void addOperation(String operation, String path, @Nullable JsonElement value) {
        JsonObject entry = new JsonObject();
        entry.addProperty("op", operation);
        entry.addProperty("path", path);
        if (value != null) {
            entry.add("value", value);
        }
        operations.add(entry);
        chars += FRAME_CHARS + path.length() + (value == null ? 0 : chars(value, Long.MAX_VALUE));
    }

    /** Estimates the serialized length of a value, stopping at the limit. */
    private static long chars(JsonElement value, long limit) {
        long count = 2;
        if (value instanceof JsonObject object) {
            for (Map.Entry<String, JsonElement> member : object.entrySet()) {
                if (count >= limit) {
                    break;
                }
                count += member.getKey().length() + 4 + chars(member.getValue(), limit - count);
            }
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size() && count < limit; i++) {
                count += 1 + chars(array.get(i), limit - count);
            }
        } else if (value instanceof JsonPrimitive primitive) {
            count += primitive.isString() ? primitive.getAsString().length() : NUMBER_CHARS;
        }
        return count;
    }

    /** RFC 6901, section 3. */
    private static String escape(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }
}

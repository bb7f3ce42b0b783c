package io.aplomb.console.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Validates JSON against the schemas of an OpenAPI description. Supports only the subset of JSON
 * Schema that the description uses, and additionally rejects undescribed members.
 */
final class SchemaCheck {

    private static final Set<String> KNOWN =
            Set.of("$ref", "type", "properties", "required", "items", "enum");
    private static final String REFERENCE = "#/components/schemas/";

    private final JsonObject named;
    private final List<String> violations = new ArrayList<>();

    private SchemaCheck(JsonObject named) {
        this.named = named;
    }

    /** Returns the violations with their paths; empty if the value is valid. */
    static List<String> violations(JsonObject description, JsonObject schema, JsonElement value) {
        var check =
                new SchemaCheck(
                        description.getAsJsonObject("components").getAsJsonObject("schemas"));
        check.check("", schema, value);
        return check.violations;
    }

    private void check(String path, JsonObject schema, JsonElement value) {
        if (!KNOWN.containsAll(schema.keySet())) {
            violations.add(path + ": this check does not know all of " + schema.keySet());
        }
        if (schema.has("$ref")) {
            String name = schema.get("$ref").getAsString().substring(REFERENCE.length());
            check(path, named.getAsJsonObject(name), value);
            return;
        }
        String type = type(value);
        List<String> types = types(schema);
        if (!types.contains(type) && !(type.equals("integer") && types.contains("number"))) {
            violations.add(path + " is " + value + " and not " + types);
            return;
        }
        if (schema.has("enum") && !schema.getAsJsonArray("enum").contains(value)) {
            violations.add(path + " is " + value + " and not one of " + schema.get("enum"));
        }
        if (value instanceof JsonArray array && schema.has("items")) {
            for (int i = 0; i < array.size(); i++) {
                check(path + "/" + i, schema.getAsJsonObject("items"), array.get(i));
            }
        }
        if (value instanceof JsonObject object && schema.has("properties")) {
            members(path, schema, object);
        }
    }

    private void members(String path, JsonObject schema, JsonObject object) {
        JsonObject properties = schema.getAsJsonObject("properties");
        if (schema.has("required")) {
            for (JsonElement name : schema.getAsJsonArray("required")) {
                if (!object.has(name.getAsString())) {
                    violations.add(path + "/" + name.getAsString() + " is missing");
                }
            }
        }
        for (String name : object.keySet()) {
            if (properties.has(name)) {
                check(path + "/" + name, properties.getAsJsonObject(name), object.get(name));
            } else {
                violations.add(path + "/" + name + " is not described");
            }
        }
    }

    private static List<String> types(JsonObject schema) {
        JsonElement type = schema.get("type");
        return type instanceof JsonArray several
                ? several.asList().stream().map(JsonElement::getAsString).toList()
                : List.of(type.getAsString());
    }

    private static String type(JsonElement value) {
        return switch (value) {
            case JsonObject _ -> "object";
            case JsonArray _ -> "array";
            case JsonPrimitive one when one.isBoolean() -> "boolean";
            case JsonPrimitive one when one.isString() -> "string";
            case JsonPrimitive one -> one.getAsString().matches("-?[0-9]+") ? "integer" : "number";
            default -> "null";
        };
    }
}

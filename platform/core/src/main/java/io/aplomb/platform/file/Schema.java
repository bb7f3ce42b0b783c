package io.aplomb.platform.file;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;

/** The JSON Schema (draft 7) of platform files, which gives editors completion. */
public final class Schema {
    private Schema() {}

    /** Returns the schema. It does not express the rules that relate one key to another. */
    public static String json() {
        JsonObject root = new JsonObject();
        root.addProperty("$schema", "http://json-schema.org/draft-07/schema#");
        root.addProperty("title", "Aplomb platform file");
        root.asMap().putAll(of(Grammar.FILE).asMap());
        return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(root)
                + "\n";
    }

    private static JsonObject of(Shape shape) {
        JsonObject schema = new JsonObject();
        switch (shape) {
            case Shape.Text text -> {
                schema.addProperty("type", "string");
                schema.addProperty("pattern", "^(" + text.pattern() + ")$");
            }
            case Shape.Scalar _ ->
                    schema.add("type", array(List.of("string", "number", "boolean")));
            case Shape.Flag _ -> schema.addProperty("type", "boolean");
            case Shape.Choice(List<String> labels) -> schema.add("enum", array(labels));
            case Shape.Count(int min, int max) -> {
                schema.addProperty("type", "integer");
                schema.addProperty("minimum", min);
                schema.addProperty("maximum", max);
            }
            case Shape.Many(Shape.Text item) -> {
                // Each keyword applies to only one of the two types.
                schema.asMap().putAll(of(item).asMap());
                schema.add("type", array(List.of("array", "string")));
                schema.add("items", of(item));
                schema.addProperty("minItems", 1);
                schema.addProperty("uniqueItems", true);
            }
            case Shape.Named(Shape.Text key, Shape value) -> {
                schema.addProperty("type", "object");
                schema.addProperty("minProperties", 1);
                schema.add("propertyNames", of(key));
                schema.add("additionalProperties", of(value));
            }
            case Shape.Section section -> addSection(schema, section);
            case Shape.Abbreviated it -> {
                addSection(schema, it.section());
                schema.add("type", array(List.of("object", "string")));
            }
            case Shape.Declinable it -> {
                addSection(schema, it.section());
                schema.add("type", array(List.of("object", "string")));
                schema.addProperty("pattern", "^" + Shape.Declinable.NONE + "$");
            }
        }
        return schema;
    }

    private static void addSection(JsonObject schema, Shape.Section section) {
        JsonObject properties = new JsonObject();
        for (Shape.Key key : section.keys()) {
            JsonObject property = of(key.shape());
            property.addProperty("description", key.description());
            properties.add(key.name(), property);
        }
        schema.addProperty("type", "object");
        schema.addProperty("additionalProperties", false);
        schema.add(
                "required",
                array(
                        section.keys().stream()
                                .filter(Shape.Key::required)
                                .map(Shape.Key::name)
                                .toList()));
        schema.add("properties", properties);
    }

    private static JsonArray array(List<String> labels) {
        JsonArray array = new JsonArray();
        labels.forEach(array::add);
        return array;
    }
}

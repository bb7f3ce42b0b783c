package io.aplomb.balancer.observability.stats;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Iterator;

/**
 * Formatter for statistics in HAProxy's JSON format (management guide 9.3, "show stat ... json").
 */
public final class StatsJson {

    private StatsJson() {}

    /** Returns an array of rows, each of which is an array of fields. */
    public static String stats(StatsSnapshot snapshot, StatsFilter filter) {
        StringWriter out = new StringWriter();
        try (JsonWriter json = new JsonWriter(out)) {
            json.beginArray();
            for (Iterator<StatsRow> rows = StatsText.rows(snapshot, filter).iterator();
                    rows.hasNext(); ) {
                row(json, rows.next());
            }
            json.endArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out + "\n";
    }

    private static void row(JsonWriter json, StatsRow row) throws IOException {
        json.beginArray();
        for (Column column : Column.values()) {
            if (row.has(column)) {
                json.beginObject().name("objType").value(row.kind().label());
                json.name("proxyId").value(row.proxyId()).name("id").value(row.id());
                field(json, column.position(), column.label(), column.tags(row.kind()));
                value(json, column.type(), row.text(column));
                json.endObject();
            }
        }
        json.endArray();
    }

    /** Returns the output of {@code show info json}. */
    public static String info(StatsSnapshot snapshot) {
        StringWriter out = new StringWriter();
        try (JsonWriter json = new JsonWriter(out)) {
            json.beginArray();
            for (InfoField each : snapshot.infoFields()) {
                json.beginObject();
                field(json, each.ordinal(), each.label(), each.tags());
                value(json, each.type(), snapshot.info(each));
                json.endObject();
            }
            json.endArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out + "\n";
    }

    private static void field(JsonWriter json, int position, String name, String tags)
            throws IOException {
        json.name("field").beginObject();
        json.name("pos").value(position).name("name").value(name).endObject();
        json.name("processNum").value(1);
        json.name("tags").beginObject();
        json.name("origin").value(origin(tags.charAt(0)));
        json.name("nature").value(nature(tags.charAt(1)));
        json.name("scope").value(scope(tags.charAt(2))).endObject();
    }

    private static void value(JsonWriter json, Column.Type type, String text) throws IOException {
        json.name("value").beginObject().name("type").value(type.label()).name("value");
        if (type == Column.Type.STR) {
            json.value(text);
        } else {
            json.jsonValue(text);
        }
        json.endObject();
    }

    private static String origin(char letter) {
        return switch (letter) {
            case 'M' -> "Metric";
            case 'S' -> "Status";
            case 'K' -> "Key";
            case 'C' -> "Config";
            case 'P' -> "Product";
            default -> "Unknown";
        };
    }

    private static String nature(char letter) {
        return switch (letter) {
            case 'A' -> "Age";
            case 'a' -> "Avg";
            case 'C' -> "Counter";
            case 'D' -> "Duration";
            case 'G' -> "Gauge";
            case 'L' -> "Limit";
            case 'M' -> "Max";
            case 'm' -> "Min";
            case 'N' -> "Name";
            case 'O' -> "Output";
            case 'R' -> "Rate";
            case 'T' -> "Time";
            default -> "Unknown";
        };
    }

    private static String scope(char letter) {
        return switch (letter) {
            case 'C' -> "Cluster";
            case 'P' -> "Process";
            case 'S' -> "Service";
            case 's' -> "System";
            default -> "Unknown";
        };
    }

    /** Returns the output of {@code show schema json}, the schema of the other two outputs. */
    public static String schema() {
        return SCHEMA;
    }

    private static final String SCHEMA =
            """
            {"$schema":"http://json-schema.org/draft-04/schema#","title":"Statistics","oneOf":[\
            {"title":"Info","type":"array","items":{"$ref":"#/definitions/infoItem"}},\
            {"title":"Stat","type":"array","items":{"type":"array","items":\
            {"$ref":"#/definitions/statItem"}}}],"definitions":{\
            "field":{"type":"object","properties":{"pos":{"type":"integer","minimum":0},\
            "name":{"type":"string"}},"required":["pos","name"]},\
            "tags":{"type":"object","properties":{\
            "origin":{"enum":["Metric","Status","Key","Config","Product","Unknown"]},\
            "nature":{"enum":["Gauge","Limit","Min","Max","Rate","Counter","Duration","Age",\
            "Time","Name","Output","Avg","Unknown"]},\
            "scope":{"enum":["Cluster","Process","Service","System","Unknown"]}},\
            "required":["origin","nature","scope"]},\
            "value":{"type":"object","properties":{\
            "type":{"enum":["s32","s64","u32","u64","str"]},\
            "value":{"type":["integer","string"]}},"required":["type","value"]},\
            "infoItem":{"type":"object","properties":{"field":{"$ref":"#/definitions/field"},\
            "processNum":{"type":"integer","minimum":1},"tags":{"$ref":"#/definitions/tags"},\
            "value":{"$ref":"#/definitions/value"}},\
            "required":["field","processNum","tags","value"]},\
            "statItem":{"allOf":[{"$ref":"#/definitions/infoItem"},{"type":"object",\
            "properties":{"objType":{"enum":["Frontend","Backend","Listener","Server"]},\
            "proxyId":{"type":"integer","minimum":0},"id":{"type":"integer","minimum":0}},\
            "required":["objType","proxyId","id"]}]}}}
            """;
}

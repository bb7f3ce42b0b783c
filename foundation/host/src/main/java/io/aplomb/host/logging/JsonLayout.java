package io.aplomb.host.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Log layout with one JSON object per line: {@code timestamp} (RFC 3339, UTC), {@code level},
 * {@code logger}, {@code thread}, {@code message}, {@code fields} (key-value pairs and diagnostic
 * context, if any) and {@code exception}.
 */
final class JsonLayout extends LayoutBase<ILoggingEvent> {
    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

    @Override
    public String doLayout(ILoggingEvent event) {
        var json = new JsonObject();
        json.addProperty("timestamp", event.getInstant().toString());
        json.addProperty("level", event.getLevel().toString());
        json.addProperty("logger", event.getLoggerName());
        json.addProperty("thread", event.getThreadName());
        json.addProperty("message", event.getFormattedMessage());
        JsonObject fields = fields(event);
        if (!fields.isEmpty()) {
            json.add("fields", fields);
        }
        if (event.getThrowableProxy() != null) {
            json.addProperty("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        // Gson copies DEL, a control character, and unpaired surrogates, which UTF-8 cannot encode.
        String line = json.toString().replace("\u007f", "\\u007f");
        return UNPAIRED_SURROGATE.matcher(line).replaceAll("\ufffd") + "\n";
    }

    private static JsonObject fields(ILoggingEvent event) {
        var fields = new JsonObject();
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs().forEach(pair -> fields.add(pair.key, value(pair.value)));
        }
        event.getMDCPropertyMap().forEach(fields::addProperty);
        return fields;
    }

    private static JsonElement value(@Nullable Object value) {
        return switch (value) {
            case Integer number -> new JsonPrimitive(number);
            case Long number -> new JsonPrimitive(number);
            case Boolean flag -> new JsonPrimitive(flag);
            case null -> JsonNull.INSTANCE;
            default -> new JsonPrimitive(String.valueOf(value));
        };
    }
}

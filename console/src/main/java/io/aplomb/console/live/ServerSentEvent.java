package io.aplomb.console.live;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.aplomb.console.http.Gzip;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A server-sent event, serialized lazily and only once for all viewers. Not thread-safe. */
final class ServerSentEvent {

    private final String name;
    private final Gson gson;
    private final Supplier<JsonElement> data;
    private byte @Nullable [] plain;
    private byte @Nullable [] compressed;

    ServerSentEvent(String name, Gson gson, Supplier<JsonElement> data) {
        this.name = name;
        this.gson = gson;
        this.data = data;
    }

    /** Returns the encoded event, optionally as a chunk of a gzip stream. */
    byte[] bytes(boolean gzip) {
        byte[] text = plain;
        if (text == null) {
            text =
                    ("event: " + name + "\ndata: " + gson.toJson(data.get()) + "\n\n")
                            .getBytes(StandardCharsets.UTF_8);
            plain = text;
        }
        if (!gzip) {
            return text;
        }
        byte[] chunk = compressed;
        if (chunk == null) {
            chunk = Gzip.compressChunk(text);
            compressed = chunk;
        }
        return chunk;
    }
}

package io.aplomb.host.control;

import io.aplomb.host.rpc.Json;
import java.io.IOException;

/** The {@link Json} form of the platform records that machines exchange. Thread-safe. */
public final class PlatformJson {
    private PlatformJson() {}

    /** Serializes a value to one line, without a line terminator. */
    public static String write(Object value) {
        return Json.write(value);
    }

    /**
     * Parses the output of {@link #write}.
     *
     * @throws IOException if the text is invalid, for example because it comes from another version
     */
    public static <T> T read(String text, Class<T> type) throws IOException {
        return Json.read(text, type);
    }
}

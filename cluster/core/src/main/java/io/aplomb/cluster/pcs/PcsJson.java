package io.aplomb.cluster.pcs;

import com.google.gson.FormattingStyle;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ReflectionAccessFilter.FilterResult;
import org.jspecify.annotations.Nullable;

/**
 * Formats values as pcs prints JSON, which is the default format of Python's {@code json.dumps}:
 * one line, a space after each separator, and only ASCII characters.
 */
public final class PcsJson {

    private static final Gson GSON =
            new GsonBuilder()
                    .setFormattingStyle(FormattingStyle.COMPACT.withSpaceAfterSeparators(true))
                    .disableHtmlEscaping()
                    .serializeNulls()
                    .addReflectionAccessFilter(_ -> FilterResult.BLOCK_ALL)
                    .create();

    private PcsJson() {}

    /**
     * Returns the JSON text of a value made of maps, lists, strings, numbers, booleans and nulls.
     */
    public static String text(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        for (char c : GSON.toJson(value).toCharArray()) {
            out.append(c > '~' ? "\\u%04x".formatted((int) c) : c);
        }
        return out.toString();
    }
}

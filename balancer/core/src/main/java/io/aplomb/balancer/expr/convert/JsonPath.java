package io.aplomb.balancer.expr.convert;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.aplomb.balancer.expr.value.ByteStrings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * JSON path of the form {@code $.name.other[2]}. A dot within a name is written {@code \.}. Names
 * and documents hold one char per byte; see {@link ByteStrings}. Immutable.
 */
final class JsonPath {

    /** Maximum nesting depth of a document, which bounds the parser's memory. */
    private static final int MAX_DEPTH = 64;

    // The parser accepts common deviations from RFC 8259, so that they do not hide a value from a
    // rule. The buffer size already limits names and numbers. Names are untrusted: do not cache
    // them.
    private static final JsonFactory PARSERS =
            new JsonFactoryBuilder()
                    .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(MAX_DEPTH)
                                    .maxNameLength(Integer.MAX_VALUE)
                                    .maxNumberLength(Integer.MAX_VALUE)
                                    .build())
                    .build();

    /** Matches an escaped backslash, or the Unicode escape of a character outside ASCII. */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:\\\\|u(?!00[0-7])(\\p{XDigit}{4}))");

    /** A string, number, boolean or null, with its text. */
    record Scalar(JsonToken type, String text) {}

    private sealed interface Step {}

    private record Name(String name) implements Step {}

    private record Index(int index) implements Step {}

    private final List<Step> steps;

    private JsonPath(List<Step> steps) {
        this.steps = steps;
    }

    /** Parses a path. Returns null if it is invalid. */
    static @Nullable JsonPath parse(String text) {
        if (!text.startsWith("$")) {
            return null;
        }
        List<Step> steps = new ArrayList<>();
        int at = 1;
        while (at < text.length()) {
            if (text.charAt(at) == '.') {
                StringBuilder name = new StringBuilder();
                at = readName(text, at + 1, name);
                if (name.isEmpty()) {
                    return null;
                }
                steps.add(new Name(name.toString()));
            } else {
                int end = text.indexOf(']', at);
                String digits = end < 0 ? "" : text.substring(at + 1, end);
                if (text.charAt(at) != '[' || !digits.matches("\\d{1,9}")) {
                    return null;
                }
                steps.add(new Index(Integer.parseInt(digits)));
                at = end + 1;
            }
        }
        return new JsonPath(steps);
    }

    private static int readName(String text, int from, StringBuilder name) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '.' && text.charAt(at) != '[') {
            if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                at++;
            }
            name.append(text.charAt(at++));
        }
        return at;
    }

    /**
     * Returns the scalar at this path, or null if there is none or the document is malformed. The
     * first of duplicate names applies. Text after the document is ignored.
     */
    @Nullable Scalar find(String json) {
        try (JsonParser parser = PARSERS.createParser(escapesToUtf8(json))) {
            return parser.nextToken() == null ? null : find(parser, 0);
        } catch (IOException malformed) {
            return null;
        }
    }

    /** Consumes the current value and returns what the steps from {@code depth} select in it. */
    private @Nullable Scalar find(JsonParser parser, int depth) throws IOException {
        JsonToken token = parser.currentToken();
        if (token.isScalarValue()) {
            return depth == steps.size() ? new Scalar(token, parser.getText()) : null;
        }
        Step wanted = depth < steps.size() ? steps.get(depth) : null;
        Scalar found = null;
        for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
            Step step =
                    token == JsonToken.START_OBJECT
                            ? new Name(parser.currentName())
                            : new Index(index);
            if (step.equals(wanted)) {
                found = find(parser, depth + 1);
                wanted = null;
            } else {
                parser.skipChildren();
            }
        }
        return found;
    }

    /**
     * Replaces the escapes of non-ASCII characters with their UTF-8 bytes. After parsing, such a
     * character could not be distinguished from an unescaped byte of the same value.
     */
    private static String escapesToUtf8(String json) {
        return json.contains("\\u") ? ESCAPE.matcher(json).replaceAll(JsonPath::replacement) : json;
    }

    private static String replacement(MatchResult escape) {
        String hex = escape.group(1);
        return hex == null
                ? "$0"
                : ByteStrings.encodeUtf8(Character.toString(HexFormat.fromHexDigits(hex)));
    }
}

package io.aplomb.cache.esi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parser for {@code <esi:include>}, {@code <esi:remove>}, {@code <esi:comment>} and {@code <!--esi
 * -->}. Other and malformed ESI elements are dropped. Runs in linear time.
 */
public final class EsiParser {
    private static final String BOM = "\u00EF\u00BB\u00BF";
    private static final String INCLUDE = "<esi:include";
    private static final Pattern ATTRIBUTE =
            Pattern.compile(
                    "\\G\\s*+([A-Za-z_:][^\\s=]*+)(?:=(?:\"([^\"]*+)\"|'([^']*+)'|([^\\s\"']++)))?");
    private static final Pattern ABSOLUTE =
            Pattern.compile("(https?)://([^/]*+)(.*)", Pattern.DOTALL);

    private final String text;
    private final Predicate<String> features;
    private final List<EsiPart> parts = new ArrayList<>();

    /** The start of the text that has been neither emitted nor dropped. */
    private int pending;

    private boolean inEsiComment;
    private boolean removing;

    private EsiParser(String text, Predicate<String> features) {
        this.text = text;
        this.features = features;
    }

    /**
     * Splits a document into parts.
     *
     * @param features tests for the {@code esi_} flags of varnishd's parameter {@code feature}
     */
    public static List<EsiPart> parse(byte[] document, Predicate<String> features) {
        EsiParser parser = new EsiParser(new String(document, ISO_8859_1), features);
        if (features.test("esi_remove_bom") && parser.text.startsWith(BOM)) {
            parser.pending = BOM.length();
        }
        if (features.test("esi_disable_xml_check")
                || parser.text.substring(parser.pending).stripLeading().startsWith("<")) {
            parser.scan();
        }
        parser.drop(document.length, document.length);
        return parser.parts;
    }

    private void scan() {
        int at = pending;
        while (at < text.length()) {
            if (inEsiComment && text.startsWith("-->", at)) {
                inEsiComment = false;
                at = drop(at, at + 3);
            } else {
                at = text.charAt(at) == '<' ? markup(at) : at + 1;
            }
        }
    }

    /** Handles the markup that starts at an offset, and returns the offset after it. */
    private int markup(int at) {
        if (text.startsWith("<!--esi", at)) {
            inEsiComment = true;
            return drop(at, at + 7);
        }
        if (text.startsWith("<!--", at)) {
            return inEsiComment ? at + 4 : after("-->", at + 4);
        }
        if (text.startsWith("<![CDATA[", at)) {
            return after("]]>", at);
        }
        if (text.startsWith("<esi:", at) || text.startsWith("</esi:", at)) {
            int end = drop(at, endOfElement(at));
            element(text.substring(at, end));
            return end;
        }
        return inEsiComment || features.test("esi_ignore_other_elements") ? at + 1 : after(">", at);
    }

    private int after(String terminator, int from) {
        int found = text.indexOf(terminator, from);
        return found < 0 ? text.length() : found + terminator.length();
    }

    private int endOfElement(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '>') {
            char c = text.charAt(at);
            at =
                    (c == '"' || c == '\'') && text.charAt(at - 1) == '='
                            ? after(String.valueOf(c), at + 1)
                            : at + 1;
        }
        return Math.min(at + 1, text.length());
    }

    private void element(String tag) {
        if (tag.startsWith("<esi:remove")) {
            removing |= !tag.endsWith("/>");
        } else if (tag.startsWith("</esi:remove")) {
            removing = false;
        } else if (tag.startsWith(INCLUDE) && tag.endsWith(">") && !removing) {
            Map<String, String> attributes =
                    attributes(
                            tag.substring(
                                    INCLUDE.length(), tag.length() - (tag.endsWith("/>") ? 2 : 1)));
            String source = attributes.get("src");
            if (source != null) {
                include(unescape(source), "continue".equals(attributes.get("onerror")));
            }
        }
    }

    /** Returns the attributes that have a value; none if one is malformed or repeated. */
    private static Map<String, String> attributes(String list) {
        Map<String, String> values = new HashMap<>();
        Matcher attribute = ATTRIBUTE.matcher(list);
        int end = 0;
        while (attribute.find()) {
            String value =
                    attribute.group(2) != null
                            ? attribute.group(2)
                            : attribute.group(3) != null ? attribute.group(3) : attribute.group(4);
            if (value != null && values.put(attribute.group(1), value) != null) {
                return Map.of();
            }
            end = attribute.end();
        }
        return list.substring(end).isBlank() && list.stripLeading().length() < list.length()
                ? values
                : Map.of();
    }

    private void include(String url, boolean continues) {
        Matcher absolute = ABSOLUTE.matcher(url);
        if (!absolute.matches()) {
            parts.add(new EsiPart.Include(null, url, continues));
        } else if (!absolute.group(3).isEmpty()
                && (absolute.group(1).equals("http") || features.test("esi_ignore_https"))) {
            parts.add(new EsiPart.Include(absolute.group(2), absolute.group(3), continues));
        }
    }

    private static String unescape(String value) {
        return value.replace("&apos;", "'")
                .replace("&quot;", "\"")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    /** Emits the text before a range, omits the range, and returns its end. */
    private int drop(int from, int to) {
        if (from > pending && !removing) {
            parts.add(new EsiPart.Text(pending, from));
        }
        pending = to;
        return to;
    }
}

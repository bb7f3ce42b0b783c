package io.aplomb.balancer.site;

import static io.aplomb.base.MarkupText.escape;

import io.aplomb.balancer.expr.value.ByteStrings;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The HTML listing of {@code autoindex}. All strings hold bytes, one in each character. */
public final class DirectoryPage {
    private static final int NAME_COLUMNS = 50;

    /** The largest size that is written in bytes if sizes are rounded. */
    private static final long MAX_UNSCALED_BYTES = 9_999;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd-MMM-yyyy HH:mm", Locale.ENGLISH);

    private DirectoryPage() {}

    /** A file or subdirectory. */
    public record Entry(String name, boolean directory, long sizeBytes, long modifiedSecond) {}

    /** Returns the page, with directories first and without names that start with a dot. */
    public static String of(String uri, List<Entry> entries, boolean exactSizes, ZoneId zone) {
        String title = "Index of " + escape(uri);
        StringBuilder page = new StringBuilder();
        page.append("<html>\r\n<head><title>").append(title).append("</title></head>\r\n");
        page.append("<body>\r\n<h1>").append(title).append("</h1>");
        page.append("<hr><pre><a href=\"../\">../</a>\r\n");
        entries.stream()
                .filter(entry -> !entry.name().startsWith("."))
                .sorted(
                        Comparator.comparing((Entry entry) -> !entry.directory())
                                .thenComparing(Entry::name))
                .forEach(entry -> page.append(line(entry, exactSizes, zone)));
        return page.append("</pre><hr></body>\r\n</html>\r\n").toString();
    }

    private static String line(Entry entry, boolean exactSizes, ZoneId zone) {
        String slash = entry.directory() ? "/" : "";
        String name = ByteStrings.decodeUtf8(entry.name());
        int columns = name.codePointCount(0, name.length());
        String label;
        if (columns > NAME_COLUMNS) {
            String start = name.substring(0, name.offsetByCodePoints(0, NAME_COLUMNS - 3));
            label = escape(start) + "..&gt;</a>";
        } else {
            String mark = columns < NAME_COLUMNS ? slash : "";
            label =
                    escape(name)
                            + mark
                            + "</a>"
                            + " ".repeat(NAME_COLUMNS - columns - mark.length());
        }
        return ("<a href=\"%s%s\">%s %s " + (exactSizes ? "%19s" : "%7s") + "\r\n")
                .formatted(
                        link(entry.name()),
                        slash,
                        ByteStrings.encodeUtf8(label),
                        TIME.format(Instant.ofEpochSecond(entry.modifiedSecond()).atZone(zone)),
                        entry.directory() ? "-" : size(entry.sizeBytes(), exactSizes));
    }

    private static String size(long bytes, boolean exact) {
        if (exact || bytes <= MAX_UNSCALED_BYTES) {
            return Long.toString(bytes);
        }
        int power = bytes >= 1L << 30 ? 3 : bytes >= 1L << 20 ? 2 : 1;
        long unit = 1L << (10 * power);
        return (bytes + unit / 2) / unit + "KMG".substring(power - 1, power);
    }

    private static String link(String name) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean unreserved =
                    c < 0x80 && (Character.isLetterOrDigit(c) || "-._~".indexOf(c) >= 0);
            out.append(unreserved ? String.valueOf(c) : "%%%02X".formatted((int) c));
        }
        return out.toString();
    }
}

package io.aplomb.cluster.cli.status;

import static io.aplomb.base.MarkupText.escape;

/** Converts crm_mon's text output to an HTML page with headings and lists. */
final class MonitorHtml {
    private MonitorHtml() {}

    /**
     * Returns the page.
     *
     * @param text the output of {@link MonitorText}
     * @param stylesheet the stylesheet's URI, or empty for none
     */
    static String of(String text, String title, String stylesheet) {
        StringBuilder page = new StringBuilder();
        page.append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<title>").append(escape(title));
        page.append("</title>\n<meta charset=\"utf-8\">\n");
        if (!stylesheet.isEmpty()) {
            page.append("<link rel=\"stylesheet\" href=\"").append(escape(stylesheet));
            page.append("\">\n");
        }
        page.append("</head>\n<body>\n");
        int depth = 0;
        for (String line : text.lines().toList()) {
            int star = line.indexOf("* ");
            boolean item = star >= 0 && line.substring(0, star).isBlank();
            int wanted = item ? star / 2 : 0;
            depth = lists(page, depth, wanted);
            if (item) {
                page.append("<li>").append(escape(line.substring(star + 2))).append("</li>\n");
            } else if (!line.isBlank()) {
                page.append(line.startsWith(" ") ? "<p>" : "<h2>");
                page.append(escape(line.strip().replaceFirst(":$", "")));
                page.append(line.startsWith(" ") ? "</p>\n" : "</h2>\n");
            }
        }
        lists(page, depth, 0);
        return page.append("</body>\n</html>\n").toString();
    }

    private static int lists(StringBuilder page, int from, int to) {
        for (int i = from; i < to; i++) {
            page.append("<ul>\n");
        }
        for (int i = from; i > to; i--) {
            page.append("</ul>\n");
        }
        return to;
    }
}

package io.aplomb.platform.drill;

import static io.aplomb.base.MarkupText.escape;

import java.util.List;
import java.util.stream.Collectors;

/** The form of a drill's report as one HTML page without scripts or external files. */
public final class ReportHtml {
    @SuppressWarnings("InlineFormatString") // too long to read inside the call
    private static final String PAGE =
            """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>%1$s</title>
            <style>
            :root{color-scheme:light dark;--line:#7b838a;--outage:#0b6e99;--pause:#b45309}
            @media (prefers-color-scheme:dark){:root{--outage:#6cc3ea;--pause:#f0a95c}}
            body{font:16px/1.5 system-ui,sans-serif;max-width:64rem;margin:2rem auto;padding:0 1rem}
            svg{width:100%%;font-size:14px;fill:currentColor}
            .outage{fill:var(--outage)}.pause{fill:var(--pause)}
            table{border-collapse:collapse;width:100%%}
            th,td{text-align:right;padding:.35rem .6rem;border-bottom:1px solid var(--line)}
            td{white-space:nowrap}th:first-child{text-align:left}
            </style>
            </head>
            <body>
            <main>
            <h1>%1$s</h1>
            <p><strong>%2$s</strong></p>
            %3$s%4$s<ul>
            %5$s</ul>
            </main>
            </body>
            </html>
            """;

    private static final int WIDTH = 1000;
    private static final int LABEL_WIDTH = 380;
    private static final int BAR_WIDTH = 440;
    private static final int BAR_HEIGHT = 16;
    private static final int ROW_HEIGHT = 44;

    private ReportHtml() {}

    /** Returns the page. */
    public static String of(Report report) {
        return PAGE.formatted(
                escape(ReportText.title(report)),
                escape(ReportText.verdict(report)),
                chart(report.trials()),
                table(report),
                ReportText.remarks(report).stream()
                        .map(each -> "<li>" + escape(each) + "</li>\n")
                        .collect(Collectors.joining()));
    }

    /**
     * Returns the bar chart of the trials. All bars have one scale, on which the longest, or one
     * second, fills the width.
     */
    private static String chart(List<Report.Trial> trials) {
        long scaleMs = 1000;
        for (Report.Trial each : trials) {
            scaleMs =
                    Math.max(
                            scaleMs,
                            Math.max(
                                    each.requests().outageMs(),
                                    each.writes().map(Report.Writes::pauseMs).orElse(0L)));
        }
        StringBuilder svg = new StringBuilder();
        svg.append(
                "<svg viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"The outages, which the table below lists\">\n"
                        .formatted(WIDTH, trials.size() * ROW_HEIGHT));
        int top = 0;
        for (Report.Trial each : trials) {
            svg.append(
                    "<text x=\"0\" y=\"%d\">%s</text>\n"
                            .formatted(top + BAR_HEIGHT - 2, escape(each.event())));
            svg.append(bar("outage", "outage", top, each.requests().outageMs(), scaleMs));
            if (each.writes().isPresent()) {
                svg.append(
                        bar(
                                "pause",
                                "write pause",
                                top + BAR_HEIGHT + 1,
                                each.writes().get().pauseMs(),
                                scaleMs));
            }
            top += ROW_HEIGHT;
        }
        return svg.append("</svg>\n").toString();
    }

    private static String bar(String style, String label, int top, long ms, long scaleMs) {
        long width = Math.max(1, ms * BAR_WIDTH / scaleMs);
        return "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/><text x=\"%d\" y=\"%d\">%s %s</text>\n"
                .formatted(
                        style,
                        LABEL_WIDTH,
                        top,
                        width,
                        BAR_HEIGHT,
                        LABEL_WIDTH + width + 6,
                        top + BAR_HEIGHT - 2,
                        label,
                        ReportText.seconds(ms));
    }

    private static String table(Report report) {
        StringBuilder table = new StringBuilder("<table>\n<thead><tr>");
        ReportText.columns(report)
                .forEach(each -> table.append("<th scope=\"col\">").append(each).append("</th>"));
        table.append("</tr></thead>\n<tbody>\n");
        for (Report.Trial trial : report.trials()) {
            List<String> cells = ReportText.cells(report, trial);
            table.append("<tr><th scope=\"row\">").append(escape(cells.getFirst())).append("</th>");
            cells.stream()
                    .skip(1)
                    .forEach(each -> table.append("<td>").append(escape(each)).append("</td>"));
            table.append("</tr>\n");
        }
        return table.append("</tbody>\n</table>\n").toString();
    }
}

package io.aplomb.monitoring.timeline;

import static io.aplomb.base.MarkupText.escape;

import io.aplomb.monitoring.incident.Timeline;
import io.aplomb.monitoring.incident.Timeline.Entry;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.util.List;
import java.util.Locale;

/** Renders timelines as a self-contained HTML page. */
final class TimelineHtml {

    private static final String STYLE =
            """
            :root{color-scheme:light dark;--ink:#1a1c1e;--paper:#fff;--soft:#eef1f4;--line:#7b838a;
            --bar:#0b6e99}
            @media (prefers-color-scheme:dark){:root{--ink:#e9e7e3;--paper:#131516;--soft:#24282b;
            --line:#838b91;--bar:#6cc3ea}}
            body{font:16px/1.5 system-ui,sans-serif;color:var(--ink);background:var(--paper);
            max-width:60rem;margin:2rem auto;padding:0 1rem}
            h1{font-size:1.6rem}h2{font-size:1.25rem;margin-top:2.5rem}
            .wide{overflow-x:auto}
            table{border-collapse:collapse;width:100%}
            th,td{text-align:left;vertical-align:top;padding:.35rem .7rem;
            border-bottom:1px solid var(--line)}
            thead th{background:var(--soft)}
            .n{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}
            .bar{min-width:8rem;width:30%}
            .bar span{display:block;height:.8rem;margin-top:.4rem;background:var(--bar);min-width:2px}
            summary{cursor:pointer;margin:1rem 0}
            @media print{details>*{display:revert}}
            """;

    private TimelineHtml() {}

    static String of(List<Timeline> timelines, TimelineMessages messages) {
        StringBuilder page = new StringBuilder("<!DOCTYPE html>\n<html lang=\"");
        page.append(messages.language())
                .append("\">\n<head>\n<meta charset=\"utf-8\">\n<title>")
                .append(escape(messages.format("title.page")))
                .append(
                        "</title>\n"
                                + "<meta name=\"viewport\" content=\"width=device-width\">\n"
                                + "<style>\n")
                .append(STYLE)
                .append("</style>\n</head>\n<body>\n<main>\n<h1>")
                .append(escape(messages.format("title.page")))
                .append("</h1>\n");
        if (timelines.isEmpty()) {
            page.append("<p>").append(escape(messages.format("nothing"))).append("</p>\n");
        }
        timelines.forEach(timeline -> incident(page, timeline, messages));
        return page.append("</main>\n</body>\n</html>\n").toString();
    }

    private static void incident(StringBuilder page, Timeline timeline, TimelineMessages messages) {
        page.append("<section>\n<h2>")
                .append(escape(messages.title(timeline)))
                .append("</h2>\n<ul>\n");
        messages.summary(timeline)
                .forEach(line -> page.append("<li>").append(escape(line)).append("</li>\n"));
        page.append("</ul>\n");
        head(page, messages, "column.time", "column.phase", "column.cost", "column.what");
        long totalNs = timeline.steps().stream().mapToLong(Step::atNs).max().orElse(0);
        for (Step step : timeline.steps()) {
            page.append("<tr>");
            cell(page, "n", messages.offset(step.atNs()));
            cell(page, "", messages.phase(step.phase()));
            cell(page, "n", step.costNs() == 0 ? "" : messages.duration(step.costNs()));
            cell(page, "", messages.sentence(step));
            page.append(bar(step, totalNs)).append("</tr>\n");
        }
        page.append("</tbody></table></div>\n<details><summary>")
                .append(escape(messages.format("events")))
                .append("</summary>\n");
        head(page, messages, "column.time", "column.machine", "column.process", "column.what");
        for (Entry entry : timeline.entries()) {
            page.append("<tr>");
            cell(page, "n", messages.offset(entry.atNs()));
            cell(page, "", entry.event().node());
            cell(page, "", entry.event().component());
            cell(page, "", messages.sentence(entry.event()));
            page.append("</tr>\n");
        }
        page.append("</tbody></table></div>\n</details>\n</section>\n");
    }

    private static void head(StringBuilder page, TimelineMessages messages, String... columns) {
        page.append("<div class=\"wide\" tabindex=\"0\"><table><thead><tr>");
        for (String column : columns) {
            page.append("<th scope=\"col\">")
                    .append(escape(messages.format(column)))
                    .append("</th>");
        }
        page.append("</tr></thead><tbody>\n");
    }

    private static void cell(StringBuilder page, String style, String text) {
        page.append(style.isEmpty() ? "<td>" : "<td class=\"" + style + "\">")
                .append(escape(text))
                .append("</td>");
    }

    /**
     * Renders a bar that places a phase within the incident; the preceding columns give the same
     * values as numbers.
     */
    private static String bar(Step step, long totalNs) {
        double total = Math.max(1, totalNs);
        return String.format(
                Locale.ROOT,
                "<td class=\"bar\" aria-hidden=\"true\"><span"
                        + " style=\"margin-left:%.1f%%;width:%.1f%%\"></span></td>",
                100 * (step.atNs() - step.costNs()) / total,
                100 * step.costNs() / total);
    }
}

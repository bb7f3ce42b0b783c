package io.aplomb.doctor;

import io.aplomb.doctor.check.Problem.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats findings as text, grouped by machine, most severe first, each with its fix. */
final class DoctorText {
    private static final String INDENT = "  ";

    private DoctorText() {}

    static String of(List<Finding> findings, DoctorMessages messages) {
        Map<String, StringBuilder> machines = new LinkedHashMap<>();
        for (Finding finding : findings) {
            StringBuilder text =
                    machines.computeIfAbsent(
                            finding.machine(), name -> new StringBuilder(name).append('\n'));
            text.append(INDENT)
                    .append(messages.raw("level." + finding.severity()))
                    .append(": ")
                    .append(indented(finding.title()))
                    .append(" [")
                    .append(finding.id())
                    .append("]\n");
            appendParagraph(text, finding.detail());
            if (!finding.fix().isEmpty()) {
                appendParagraph(text, messages.raw("label.fix") + finding.fix());
            }
        }
        return String.join("\n", machines.values())
                + "\n"
                + messages.format(
                        "summary",
                        Map.of(
                                "errors",
                                count(findings, Severity.ERROR),
                                "warnings",
                                count(findings, Severity.WARNING),
                                "advice",
                                count(findings, Severity.ADVICE),
                                "machines",
                                String.valueOf(machines.size())))
                + "\n";
    }

    private static void appendParagraph(StringBuilder text, String paragraph) {
        if (!paragraph.isEmpty()) {
            text.append(INDENT)
                    .append(INDENT)
                    .append(INDENT)
                    .append(indented(paragraph))
                    .append('\n');
        }
    }

    private static String indented(String text) {
        return text.strip().replace("\n", "\n" + INDENT + INDENT + INDENT);
    }

    private static String count(List<Finding> findings, Severity severity) {
        return String.valueOf(
                findings.stream().filter(each -> each.severity().equals(severity.label())).count());
    }
}

package io.aplomb.balancer.nginx.compile;

import static java.util.Map.entry;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Translator of {@code access_log} and {@code log_format}, for syslog, standard output and standard
 * error.
 */
final class AccessLog {

    private static final String COMBINED =
            "$remote_addr - $remote_user [$time_local] \"$request\" $status $body_bytes_sent"
                    + " \"$http_referer\" \"$http_user_agent\"";

    /**
     * HAProxy log formats for the nginx variables that are evaluated when the request is logged.
     */
    private static final Map<String, String> LOG_VARIABLES =
            Map.ofEntries(
                    entry("remote_addr", "%ci"),
                    entry("remote_port", "%cp"),
                    entry("time_local", "%Tl"),
                    entry("request", "%HM %HU %HV"),
                    entry("status", "%ST"),
                    entry("body_bytes_sent", "%[txn.body_bytes_out]"),
                    entry("bytes_sent", "%B"),
                    entry("request_length", "%U"),
                    entry("upstream_addr", "%si:%sp"),
                    entry("upstream_status", "%ST"),
                    entry("request_time", seconds("txn.timer.total")),
                    entry("upstream_connect_time", seconds("bc.timer.connect")),
                    entry("upstream_header_time", seconds("res.timer.hdr")),
                    entry("upstream_response_time", seconds("res.timer.hdr")),
                    entry("session_time", seconds("fc.timer.total")),
                    entry("bytes_received", "%U"),
                    entry("upstream_bytes_sent", "%U"),
                    entry("upstream_bytes_received", "%B"),
                    entry("protocol", "TCP"),
                    entry("pipe", "."),
                    entry("gzip_ratio", "-"));

    private final SectionDraft section;
    private final Map<String, Directive> formats;
    private final NginxDiagnostics findings;
    private boolean formatted;

    /**
     * Creates a translator.
     *
     * @param formats the {@code log_format} lines by name
     */
    AccessLog(SectionDraft section, Map<String, Directive> formats, NginxDiagnostics findings) {
        this.section = section;
        this.formats = formats;
        this.findings = findings;
    }

    /** Returns a block's {@code log_format} lines by name. */
    static Map<String, Directive> formats(Level level) {
        Map<String, Directive> all = new HashMap<>();
        level.all("log_format").forEach(each -> all.put(each.text(0), each));
        return all;
    }

    /**
     * Writes the effective log targets. The format of the first applies to all.
     *
     * @param own formats for variables that differ in this kind of block
     */
    void write(Level level, Interpolator text, Map<String, String> own)
            throws InvalidLineException {
        for (Directive line : level.all("access_log")) {
            ConfigToken destination = line.at(0);
            List<String> target = target(destination);
            if (target.isEmpty()) {
                continue;
            }
            section.add(destination, target);
            line.arguments().stream()
                    .filter(token -> token.text().startsWith("if="))
                    .forEach(
                            token ->
                                    findings.notice(
                                            token, "this has no effect: all requests are logged"));
            if (!formatted) {
                String format =
                        text.with(LOG_VARIABLES)
                                .with(own)
                                .formatForResponse(destination, format(line));
                section.add(destination, "log-format", format);
                formatted = true;
            }
        }
    }

    /**
     * Writes the rule for {@code access_log off} in the responding block. Call it after {@link
     * #write}.
     */
    void silence(Level level, RuleCondition guard) {
        for (Directive line : level.all("access_log")) {
            if (formatted && line.at(0).is("off")) {
                section.add(guard, line.at(0), "http-after-response", "set-log-level", "silent");
            }
        }
    }

    private static String seconds(String timer) {
        return "%[" + timer + "," + Variables.SECONDS + "]";
    }

    private List<String> target(ConfigToken destination) {
        String name = destination.text();
        if (name.equals("off")) {
            return List.of();
        }
        if (name.equals("/dev/stdout") || name.equals("/dev/stderr")) {
            return List.of("log", name.substring(5), "format", "raw", "daemon", "info");
        }
        if (name.startsWith("syslog:server=")) {
            return syslog(name.substring("syslog:".length()));
        }
        findings.notice(
                destination,
                "requests are not logged to files; write syslog:server=ADDRESS or /dev/stdout");
        return List.of();
    }

    private static List<String> syslog(String parameters) {
        String server = "";
        String facility = "local7";
        String severity = "info";
        for (String parameter : parameters.split(",")) {
            int equals = parameter.indexOf('=');
            String value = parameter.substring(equals + 1);
            switch (parameter.substring(0, Math.max(0, equals))) {
                case "server" -> server = value.startsWith("unix:") ? value.substring(5) : value;
                case "facility" -> facility = value;
                case "severity" -> severity = value;
                // The tag is always the program's, and the host name is always sent.
                default -> {}
            }
        }
        return List.of("log", server, "format", "rfc3164", facility, severity);
    }

    private String format(Directive line) throws InvalidLineException {
        ConfigToken name = line.at(1);
        if (line.arguments().size() < 2 || name.is("combined") || name.text().contains("=")) {
            return COMBINED;
        }
        Directive format = formats.get(name.text());
        if (format == null) {
            throw findings.unknown(name, "log_format", name.text(), formats.keySet());
        }
        StringBuilder all = new StringBuilder();
        for (ConfigToken token : format.arguments().subList(1, format.arguments().size())) {
            all.append(token.text().startsWith("escape=") ? "" : token.text());
        }
        return all.toString();
    }
}

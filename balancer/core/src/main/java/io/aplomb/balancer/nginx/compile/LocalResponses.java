package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Translator of {@code return} and other responses that the proxy generates itself. */
final class LocalResponses {

    static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    /** nginx's status for closing the connection without a response. */
    private static final int NO_RESPONSE = 444;

    private static final Map<String, String> TYPES =
            Map.of(
                    "html",
                    "text/html",
                    "htm",
                    "text/html",
                    "txt",
                    "text/plain",
                    "css",
                    "text/css",
                    "js",
                    "application/javascript",
                    "json",
                    "application/json",
                    "xml",
                    "text/xml",
                    "svg",
                    "image/svg+xml",
                    "png",
                    "image/png",
                    "ico",
                    "image/x-icon");

    private final SectionDraft rules;
    private final ErrorResponses errors;
    private final NginxDiagnostics findings;

    LocalResponses(SectionDraft rules, ErrorResponses errors, NginxDiagnostics findings) {
        this.errors = errors;
        this.rules = rules;
        this.findings = findings;
    }

    void write(Directive directive, Level level, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        ConfigToken first = directive.at(0);
        if (directive.arguments().size() == 1 && !first.text().matches("\\d+")) {
            redirect(guard, first, text.format(first), 302);
            return;
        }
        int status = Quantities.number(first, first.text(), 0, 999, findings);
        if (status == NO_RESPONSE) {
            rules.add(guard, first, "http-request", "reject");
            return;
        }
        boolean hasText = directive.arguments().size() == 2;
        if (REDIRECTS.contains(status) && hasText) {
            redirect(guard, first, text.format(directive.at(1)), status);
            return;
        }
        if (status < 200 || status > 599) {
            throw findings.refuse(
                    first, "status %d cannot be sent".formatted(status), "choose 200 to 599");
        }
        if (!hasText) {
            error(level, guard, first, status);
            return;
        }
        respond(
                guard,
                first,
                reply(status, typeIn(level), "lf-string", text.format(directive.at(1))));
    }

    /** Writes an error response, honouring the block's {@code error_page}. */
    void error(Level level, RuleCondition guard, ConfigToken at, int status) {
        errors.write(level, guard, at, status);
    }

    /** Writes a response with the default page for the status. */
    void page(RuleCondition guard, ConfigToken at, int status) {
        respond(guard, at, reply(status));
    }

    private void respond(RuleCondition guard, ConfigToken at, List<String> reply) {
        List<String> tokens = new ArrayList<>(List.of("http-request", "return"));
        tokens.addAll(reply);
        rules.add(guard, at, tokens.toArray(String[]::new));
    }

    /**
     * Returns the arguments of a {@code return} action that sends the default page for the status.
     */
    static List<String> reply(int status) {
        // A 204 response has no content (RFC 9110 section 15.3.5).
        return reply(status, "text/html", "string", status == 204 ? "" : page(status));
    }

    static List<String> reply(int status, String type, String kind, String body) {
        return body.isEmpty()
                ? List.of("status", "" + status)
                : List.of("status", "" + status, "content-type", type, kind, body);
    }

    /** Writes a response with a local file, as read at configuration load time. */
    void file(RuleCondition guard, ConfigToken at, String path) {
        respond(guard, at, reply(200, typeOf(path), "file", path));
    }

    static String typeOf(String path) {
        String extension = path.substring(path.lastIndexOf('.') + 1);
        return TYPES.getOrDefault(extension, "application/octet-stream");
    }

    /** Returns the block's {@code default_type}. */
    static String typeIn(Level level) {
        return level.value("default_type").map(ConfigToken::text).orElse("text/plain");
    }

    /** Writes a redirect. The runtime turns a path into an absolute URL. */
    void redirect(RuleCondition guard, ConfigToken at, String target, int status) {
        rules.add(
                guard,
                at,
                "http-request",
                "redirect",
                "location",
                target,
                "code",
                Integer.toString(status));
    }

    /** Returns the default HTML page for a status. */
    static String page(int status) {
        String title = (status + " " + reason(status)).strip();
        return "<html>\r\n<head><title>%s</title></head>\r\n<body><h1>%s</h1></body>\r\n</html>\r\n"
                .formatted(title, title);
    }

    /** Returns a complete HTTP response, for use as an error file. */
    static String message(int status, String field, String page) {
        return "HTTP/1.1 %d %s\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, reason(status), field, page.length(), page);
    }

    private static String reason(int status) {
        return switch (status) {
            case 400 -> "Bad Request";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 405 -> "Not Allowed";
            case 410 -> "Gone";
            case 413 -> "Request Entity Too Large";
            case 429 -> "Too Many Requests";
            case 500 -> "Internal Server Error";
            case 502 -> "Bad Gateway";
            case 503 -> "Service Temporarily Unavailable";
            case 504 -> "Gateway Time-out";
            default -> "";
        };
    }

    /** Returns whether the directives include a {@code return}. */
    static boolean hasReturn(List<Directive> directives) {
        return directives.stream().anyMatch(each -> each.is("return"));
    }
}

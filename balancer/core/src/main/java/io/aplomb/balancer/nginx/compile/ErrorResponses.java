package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.nginx.compile.ErrorPages.Page;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Translator of {@code error_page} to rules that send error responses or jump to named locations.
 */
final class ErrorResponses {

    /**
     * The named location to which the request is being passed. The rules of named locations come
     * last.
     */
    static final String NAMED = "var(txn.named)";

    private static final int TOO_LARGE = 413;
    private static final List<Integer> GATEWAY_STATUSES = List.of(502, 504);

    private final SectionDraft rules;
    private final Interpolator text;
    private final FileResolver files;
    private final NginxDiagnostics findings;
    private final Set<ConfigToken> reported = new HashSet<>();

    ErrorResponses(
            SectionDraft rules, Interpolator text, FileResolver files, NginxDiagnostics findings) {
        this.rules = rules;
        this.text = text;
        this.files = files;
        this.findings = findings;
    }

    /** Writes the response for an error that rules detect in a request. */
    void write(Level level, RuleCondition guard, ConfigToken at, int status) {
        Page page = ErrorPages.of(level, status);
        // An oversized body must not reach a server, and rules cannot jump back to an earlier
        // location.
        if (page instanceof Page.Named named && status != TOO_LARGE && !Location.isNamed(level)) {
            if (named.status() != 0) {
                String sent = "" + named.status();
                RuleCondition changed =
                        RuleCondition.ALWAYS.and("var(txn.error_status)", "-m", "int", sent);
                rules.add(
                        guard,
                        at,
                        "http-request",
                        "set-var(txn.error_status)",
                        "int(" + sent + ")");
                rules.add(changed, at, "http-response", "set-status", sent);
            }
            jumpTo(guard, named.name());
        } else {
            findings.each(() -> respond("http-request", page, guard, at, status));
        }
    }

    /** Passes a request to a named location. */
    void jumpTo(RuleCondition guard, ConfigToken name) {
        rules.add(
                guard,
                name,
                "http-request",
                "set-var-fmt(txn.named)",
                Interpolator.literal(name.text()));
        RuleCondition leaving = RuleCondition.ALWAYS.and(NAMED, "-m", "found");
        rules.add(leaving, name, "http-request", "unset-var(txn.moved)");
        rules.add(leaving, name, "http-request", "set-var(txn.location)", "int(0)");
    }

    /** Writes the rules for errors from a location's servers ({@code proxy_intercept_errors}). */
    void ofServers(Level level, RuleCondition guard) throws InvalidLineException {
        boolean intercepts = level.isOn("proxy_intercept_errors", false);
        for (Directive line : level.all("error_page")) {
            for (int status : ErrorPages.statuses(line)) {
                Page page = ErrorPages.of(level, status);
                boolean own = GATEWAY_STATUSES.contains(status);
                if (page instanceof Page.Named named) {
                    if ((own || intercepts) && !Location.isNamed(level)) {
                        throw findings.refuse(
                                named.name(),
                                "a request cannot move to another location after it was sent to servers",
                                "write a 'backup' server, or only 'return' in " + named.name());
                    }
                } else if (intercepts && !(page instanceof Page.Unknown)) {
                    respond(
                            "http-response",
                            page,
                            guard.and("status", "" + status),
                            line.name(),
                            status);
                }
                if (own && isComputed(page)) {
                    reportOnce(
                            line.name(),
                            "a page for the proxy's own 502 and 504 cannot contain variables: the"
                                    + " built-in page is sent");
                }
            }
        }
    }

    /** Reports the effective {@code error_page} lines whose target cannot be served. */
    void reportUnservable(Level level) {
        for (Directive line : level.all("error_page")) {
            for (int status : ErrorPages.statuses(line)) {
                if (ErrorPages.of(level, status) instanceof Page.Unknown(ConfigToken target)) {
                    reportOnce(
                            target,
                            "no named or exact location has a file or a 'return' for this: the"
                                    + " error is sent unchanged");
                }
            }
        }
    }

    private void reportOnce(ConfigToken at, String message) {
        if (reported.add(at)) {
            findings.notice(at, message);
        }
    }

    private static boolean isComputed(Page page) {
        return (page instanceof Page.Inline inline
                        && Interpolator.hasVariables(inline.text().text()))
                || (page instanceof Page.Redirect to
                        && Interpolator.hasVariables(to.target().text()));
    }

    /** Returns the name of the generated error file for a gateway error. */
    static String ofGateway(Level level, int status) {
        Page page = ErrorPages.of(level, status);
        return switch (isComputed(page) ? new Page.Plain(status) : page) {
            case Page.File(int sent, String path) -> GeneratedFiles.page(sent, path);
            case Page.Inline(int sent, String type, ConfigToken body) ->
                    GeneratedFiles.literal(
                            LocalResponses.message(sent, "Content-Type: " + type, body.text()));
            case Page.Redirect(int sent, ConfigToken target) ->
                    GeneratedFiles.literal(
                            LocalResponses.message(sent, "Location: " + target.text(), ""));
            case Page.Plain(int sent) -> GeneratedFiles.page(sent, "");
            case Page.Named _, Page.Unknown _ -> GeneratedFiles.page(status, "");
        };
    }

    private void respond(String phase, Page page, RuleCondition guard, ConfigToken at, int status)
            throws InvalidLineException {
        List<String> tokens = new ArrayList<>(List.of(phase, "return"));
        tokens.addAll(reply(page, status, phase.equals("http-response")));
        rules.add(guard, at, tokens.toArray(String[]::new));
    }

    private List<String> reply(Page page, int status, boolean inResponse)
            throws InvalidLineException {
        return switch (page) {
            // As in nginx, a missing page does not prevent startup.
            case Page.File(int sent, String path) ->
                    files.kind(path) == FileResolver.Kind.FILE
                            ? LocalResponses.reply(sent, LocalResponses.typeOf(path), "file", path)
                            : LocalResponses.reply(status);
            case Page.Inline(int sent, String type, ConfigToken body) ->
                    LocalResponses.reply(
                            sent, type, "lf-string", format(body, body.text(), inResponse));
            case Page.Redirect(int sent, ConfigToken target) -> {
                String address = target.text();
                yield List.of(
                        "status",
                        "" + sent,
                        "hdr",
                        "location",
                        format(target, address, inResponse));
            }
            case Page.Plain(int sent) -> LocalResponses.reply(sent);
            case Page.Named _, Page.Unknown _ -> LocalResponses.reply(status);
        };
    }

    private String format(ConfigToken at, String written, boolean inResponse)
            throws InvalidLineException {
        return inResponse ? text.formatForResponse(at, written) : text.format(at, written);
    }
}

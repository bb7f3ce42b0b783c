package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.nginx.compile.ErrorPages.Page;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Translator of {@code error_page} to rules that send error responses or jump to named locations. */
final class ErrorAnswers {

    /** The named location to which the request is being passed. The rules of named locations come last. */
    static final String NAMED = "var(txn.named)";

    private static final int TOO_LARGE = 413;
    private static final List<Integer> OF_GATEWAY = List.of(502, 504);

    private final SectionDraft rules;
    private final Text text;
    private final FileResolver files;
    private final Findings findings;
    private final Set<Word> told = new HashSet<>();

    ErrorAnswers(SectionDraft rules, Text text, FileResolver files, Findings findings) {
        this.rules = rules;
        this.text = text;
        this.files = files;
        this.findings = findings;
    }

    /** Writes the response for an error that rules detect in a request. */
    void write(Level level, Guard guard, Word at, int status) {
        Page page = ErrorPages.of(level, status);
        // An oversized body must not reach a server, and rules cannot jump back to an earlier
        // location.
        if (page instanceof Page.Named named && status != TOO_LARGE && !Location.isNamed(level)) {
            if (named.status() != 0) {
                String sent = "" + named.status();
                Guard changed = Guard.ALWAYS.and("var(txn.error_status)", "-m", "int", sent);
                rules.add(
                        guard,
                        at,
                        "http-request",
                        "set-var(txn.error_status)",
                        "int(" + sent + ")");
                rules.add(changed, at, "http-response", "set-status", sent);
            }
            leave(guard, named.name());
        } else {
            findings.each(() -> answer("http-request", page, guard, at, status));
        }
    }

    /** Passes a request to a named location. */
    void leave(Guard guard, Word name) {
        rules.add(guard, name, "http-request", "set-var-fmt(txn.named)", Text.literal(name.text()));
        Guard leaving = Guard.ALWAYS.and(NAMED, "-m", "found");
        rules.add(leaving, name, "http-request", "unset-var(txn.moved)");
        rules.add(leaving, name, "http-request", "set-var(txn.location)", "int(0)");
    }

    /** Writes the rules for errors from a location's servers ({@code proxy_intercept_errors}). */
    void ofServers(Level level, Guard guard) throws Refusal {
        boolean intercepts = level.isOn("proxy_intercept_errors", false);
        for (Directive line : level.all("error_page")) {
            for (int status : ErrorPages.statuses(line)) {
                Page page = ErrorPages.of(level, status);
                boolean own = OF_GATEWAY.contains(status);
                if (page instanceof Page.Named named) {
                    if ((own || intercepts) && !Location.isNamed(level)) {
                        throw findings.refuse(
                                named.name(),
                                "a request cannot move to another location after it was sent to servers",
                                "write a 'backup' server, or only 'return' in " + named.name());
                    }
                } else if (intercepts && !(page instanceof Page.Unknown)) {
                    answer(
                            "http-response",
                            page,
                            guard.and("status", "" + status),
                            line.name(),
                            status);
                }
                if (own && isComputed(page)) {
                    tell(
                            line.name(),
                            "a page for the proxy's own 502 and 504 cannot contain variables: the"
 + " built-in page is sent");
                }
            }
        }
    }

    /** Reports the effective {@code error_page} lines whose target cannot be served. */
    void review(Level level) {
        for (Directive line : level.all("error_page")) {
            for (int status : ErrorPages.statuses(line)) {
                if (ErrorPages.of(level, status) instanceof Page.Unknown(Word target)) {
                    tell(
                            target,
                            "no named or exact location has a file or a 'return' for this: the"
 + " error is sent unchanged");
                }
            }
        }
    }

    private void tell(Word at, String message) {
        if (told.add(at)) {
            findings.notice(at, message);
        }
    }

    private static boolean isComputed(Page page) {
        return (page instanceof Page.Words inline && Text.hasVariables(inline.text().text()))
                || (page instanceof Page.Redirect to && Text.hasVariables(to.target().text()));
    }

    /** Returns the name of the generated error file for a gateway error. */
    static String ofGateway(Level level, int status) {
        Page page = ErrorPages.of(level, status);
        return switch (isComputed(page) ? new Page.Plain(status) : page) {
            case Page.File(int sent, String path) -> GeneratedFiles.page(sent, path);
            case Page.Words(int sent, String type, Word body) -> GeneratedFiles.whole(Answers.message(sent, "Content-Type: " + type, body.text()));
            case Page.Redirect(int sent, Word target) ->
                    GeneratedFiles.whole(Answers.message(sent, "Location: " + target.text(), ""));
            case Page.Plain(int sent) -> GeneratedFiles.page(sent, "");
            case Page.Named _, Page.Unknown _ -> GeneratedFiles.page(status, "");
        };
    }

    private void answer(String phase, Page page, Guard guard, Word at, int status) throws Refusal {
        List<String> words = new ArrayList<>(List.of(phase, "return"));
        words.addAll(reply(page, status, phase.equals("http-response")));
        rules.add(guard, at, words.toArray(String[]::new));
    }

    private List<String> reply(Page page, int status, boolean afterwards) throws Refusal {
        return switch (page) {
            // As in nginx, a missing page does not prevent startup.
            case Page.File(int sent, String path) ->
                    files.kind(path) == FileResolver.Kind.FILE
                            ? Answers.reply(sent, Answers.typeOf(path), "file", path)
                            : Answers.reply(status);
            case Page.Words(int sent, String type, Word body) -> Answers.reply(sent, type, "lf-string", format(body, body.text(), afterwards));
            case Page.Redirect(int sent, Word target) -> {
                String address =
                        (target.text().startsWith("/") ? Answers.ORIGIN : "") + target.text();
                yield List.of(
                        "status",
                        "" + sent,
                        "hdr",
                        "location",
                        format(target, address, afterwards));
            }
            case Page.Plain(int sent) -> Answers.reply(sent);
            case Page.Named _, Page.Unknown _ -> Answers.reply(status);
        };
    }

    private String format(Word at, String written, boolean afterwards) throws Refusal {
        return afterwards ? text.formatAfterwards(at, written) : text.format(at, written);
    }
}

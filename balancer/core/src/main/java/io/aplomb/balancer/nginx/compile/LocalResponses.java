package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.Reply;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.balancer.site.BuiltInPages;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;

/** Translator of {@code return} and other responses that the proxy generates itself. */
final class LocalResponses {

    /** nginx's status for closing the connection without a response. */
    private static final int NO_RESPONSE = 444;

    private final SectionDraft rules;

    private final NginxDiagnostics findings;

    LocalResponses(SectionDraft rules, NginxDiagnostics findings) {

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
        if (BuiltInPages.isRedirect(status) && hasText) {
            redirect(guard, first, text.format(directive.at(1)), status);
            return;
        }
        if (status < 200 || status > 599) {
            throw findings.refuse(
                    first, "status %d cannot be sent".formatted(status), "choose 200 to 599");
        }
        if (!hasText && status >= 300) {
            error(guard, first, status);
            return;
        }
        String body = hasText ? text.format(directive.at(1)) : "";
        rules.add(
                guard,
                first,
                formats ->
                        new SiteAction.Respond(
                                status, formats.message(body), FileResponses.types(level)));
    }

    /** Writes an error response, which the block's {@code error_page} may replace. */
    void error(RuleCondition guard, ConfigToken at, int status) {
        rules.add(guard, at, _ -> new SiteAction.Fail(status, List.of()));
    }

    /** Like {@link #error}, with a field whose value is a format. */
    void error(RuleCondition guard, ConfigToken at, int status, String field, String value) {
        rules.add(
                guard,
                at,
                formats ->
                        new SiteAction.Fail(
                                status, List.of(new Reply.Field(field, formats.message(value)))));
    }

    /** Writes a response with the built-in page for the status. */
    void page(RuleCondition guard, ConfigToken at, int status) {
        rules.add(guard, at, _ -> new SiteAction.Page(status));
    }

    /** Writes a redirect. The runtime turns a path into an absolute URL. */
    void redirect(RuleCondition guard, ConfigToken at, String target, int status) {
        error(guard, at, status, "Location", target);
    }
}

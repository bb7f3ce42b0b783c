package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.ConditionParser;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Reply;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Handlers for the rules from before HAProxy 2.1 that have an exact modern equivalent. */
final class LegacyRules {

    private static final int DENY_STATUS = 403;

    private final HttpRuleDirectives rules;

    LegacyRules(HttpRuleDirectives rules) {
        this.rules = rules;
    }

    /** Returns whether the directive's handler reports the modern form itself. */
    static boolean explains(String keyword) {
        return keyword.equals("reqadd") || keyword.equals("rspadd");
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on("reqadd", (line, proxy) -> addHeader(line, proxy, false));
        registry.on("rspadd", (line, proxy) -> addHeader(line, proxy, true));
        registry.on(
                "block",
                (line, proxy) ->
                        rules.add(
                                line,
                                proxy,
                                new HttpAction.Deny(
                                        new Reply(
                                                DENY_STATUS,
                                                null,
                                                new Reply.Body.DefaultErrors(),
                                                List.of())),
                                false));
    }

    /**
     * Handles {@code reqadd NAME: VALUE} or {@code rspadd}. The space after the colon is often left
     * unescaped.
     */
    private void addHeader(Line line, ProxyDraft proxy, boolean onResponse)
            throws InvalidLineException {
        List<ConfigToken> tokens = new ArrayList<>();
        while (line.hasNext() && !ConditionParser.isStart(line.peek())) {
            tokens.add(line.take("a header"));
        }
        if (tokens.isEmpty()) {
            throw line.missing("a header");
        }
        String text = tokens.stream().map(ConfigToken::text).collect(Collectors.joining(" "));
        int colon = text.indexOf(':');
        if (colon <= 0) {
            throw line.error(tokens.getFirst(), "'%s' is not a header".formatted(text));
        }
        String condition =
                line.remaining().stream()
                        .map(token -> " " + token.text())
                        .collect(Collectors.joining());
        String name = text.substring(0, colon);
        String value = text.substring(colon + 1).strip();
        rules.add(
                line,
                proxy,
                new HttpAction.AddHeader(name, Expressions.literal(value)),
                onResponse);
        line.warning(
                line.keyword(),
                "'%s' is obsolete".formatted(line.keyword().text()),
                "use: %s add-header %s %s%s"
                        .formatted(
                                onResponse ? "http-response" : "http-request",
                                name,
                                value.contains(" ") ? '"' + value + '"' : value,
                                condition));
    }
}

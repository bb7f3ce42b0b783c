package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.NormalizeUri.Normalizer;
import io.aplomb.balancer.model.HttpAction.TargetPart;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parsers for the actions that modify a message's headers, target, method or status (manual 4.2).
 */
final class HttpMessageActions {

    private static final int MIN_STATUS = 100;
    private static final int MAX_STATUS = 999;

    private final LoadContext load;

    HttpMessageActions(LoadContext load) {
        this.load = load;
    }

    /** Registers the header actions, for both requests and responses. */
    void headers(ActionTable<HttpAction> table) {
        table.on(
                "add-header",
                (line, site) ->
                        new HttpAction.AddHeader(name(line), format(line, site, "a value")));
        table.on(
                "set-header",
                (line, site) ->
                        new HttpAction.SetHeader(name(line), format(line, site, "a value")));
        table.on("del-header", HttpMessageActions::deleteHeader);
        table.on("replace-header", (line, site) -> replaceHeader(line, site, false));
        table.on("replace-value", (line, site) -> replaceHeader(line, site, true));
    }

    /** Registers the actions on the request line. */
    void target(ActionTable<HttpAction> table) {
        part(table, "path", TargetPart.PATH);
        part(table, "pathq", TargetPart.PATH_AND_QUERY);
        part(table, "uri", TargetPart.URI);
        table.on(
                "set-query",
                (line, site) ->
                        new HttpAction.SetTarget(TargetPart.QUERY, format(line, site, "a query")));
        table.on("normalize-uri", HttpMessageActions::normalizeUri);
        table.on(
                "set-method",
                (line, site) -> new HttpAction.SetMethod(format(line, site, "a method")));
    }

    private static HttpAction normalizeUri(Line line, ActionParseContext site)
            throws InvalidLineException {
        List<String> known =
                Arrays.stream(Normalizer.values()).map(HttpMessageActions::keyword).toList();
        String argument = line.oneOf("normalizer", known);
        Normalizer normalizer = Normalizer.values()[known.indexOf(argument)];
        boolean option =
                switch (normalizer) {
                    case PATH_STRIP_DOTDOT -> line.takeIf("full");
                    case PERCENT_DECODE_UNRESERVED, PERCENT_TO_UPPERCASE -> line.takeIf("strict");
                    default -> false;
                };
        return new HttpAction.NormalizeUri(normalizer, option);
    }

    private static String keyword(Normalizer normalizer) {
        return normalizer.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Registers the action on the status line. */
    static void status(ActionTable<HttpAction> table) {
        table.on(
                "set-status",
                (line, site) -> {
                    int status = line.integer("a status", MIN_STATUS, MAX_STATUS);
                    @Nullable String reason = line.takeIf("reason") ? line.text("a reason") : null;
                    return new HttpAction.SetStatus(status, reason);
                });
    }

    private void part(ActionTable<HttpAction> table, String argument, TargetPart part) {
        table.on(
                "set-" + argument,
                (line, site) ->
                        new HttpAction.SetTarget(part, format(line, site, "a " + argument)));
        table.on(
                "replace-" + argument,
                (line, site) -> {
                    CompiledRegex pattern = load.expressions().pattern(line, false);
                    return new HttpAction.ReplaceTarget(
                            part, pattern, format(line, site, "a replacement"));
                });
    }

    private HttpAction replaceHeader(Line line, ActionParseContext site, boolean eachValue)
            throws InvalidLineException {
        String name = name(line);
        CompiledRegex pattern = load.expressions().pattern(line, false);
        return new HttpAction.ReplaceHeader(
                name, pattern, format(line, site, "a replacement"), eachValue);
    }

    private static HttpAction deleteHeader(Line line, ActionParseContext site)
            throws InvalidLineException {
        ConfigToken name = line.take("a header name");
        HttpAction.DeleteHeader.NameMatch match = HttpAction.DeleteHeader.NameMatch.STR;
        if (line.takeIf("-m")) {
            String method = line.oneOf("match", List.of("str", "beg", "end", "sub", "reg"));
            match = HttpAction.DeleteHeader.NameMatch.valueOf(method.toUpperCase(Locale.ROOT));
        }
        @Nullable CompiledRegex pattern =
                match == HttpAction.DeleteHeader.NameMatch.REG
                        ? Expressions.pattern(line, name, false)
                        : null;
        return new HttpAction.DeleteHeader(match, name.text(), pattern);
    }

    /** Parses and validates a header name. */
    static String name(Line line) throws InvalidLineException {
        ConfigToken argument = line.take("a header name");
        String name = argument.text().replaceFirst("(?<=.):$", "");
        if (!argument.is(name)) {
            line.warning(
                    argument,
                    "the header is taken to be '%s'".formatted(name),
                    "leave out the colon");
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            // A header name is a token (RFC 9110 section 5.6.2).
            boolean tokenChar = c > ' ' && c < 127 && "()<>@,;:\\\"/[]?={}".indexOf(c) < 0;
            if (!tokenChar) {
                throw line.error(
                        argument,
                        "'%s' cannot be the name of a header".formatted(argument.text()),
                        "use a plain name");
            }
        }
        return name;
    }

    private LogFormat format(Line line, ActionParseContext site, String expected)
            throws InvalidLineException {
        return load.expressions().format(line, line.take(expected), site.point());
    }
}

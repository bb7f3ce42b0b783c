package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.acl.ConditionParser;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.Redirect;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parser for {@code redirect location|prefix|scheme TARGET ...}, as a directive or an action
 * (manual 4.2).
 */
final class RedirectReader {

    private static final Set<Integer> CODES = Set.of(301, 302, 303, 307, 308);
    private static final int DEFAULT_CODE = 302;

    private static final List<String> PARAMETERS =
            List.of(
                    "code",
                    "drop-query",
                    "append-slash",
                    "ignore-empty",
                    "set-cookie",
                    "clear-cookie");

    private final LoadContext load;

    RedirectReader(LoadContext load) {
        this.load = load;
    }

    /**
     * Parses a redirect, up to its condition.
     *
     * @param point null to treat the target as a literal, as the {@code redirect} directive does
     */
    Redirect read(Line line, @Nullable EvaluationStage point) throws InvalidLineException {
        Redirect.@Nullable Kind kind = null;
        ConfigToken target = line.keyword();
        int code = DEFAULT_CODE;
        boolean dropQuery = false;
        boolean appendSlash = false;
        boolean ignoreEmpty = false;
        String cookie = null;
        while (line.hasNext() && !ConditionParser.isStart(line.peek())) {
            ConfigToken token = line.take("a parameter");
            switch (token.text()) {
                case "location", "prefix", "scheme" -> {
                    kind = Redirect.Kind.valueOf(token.text().toUpperCase(Locale.ROOT));
                    target = line.take("a target");
                }
                case "code" -> code = code(line);
                case "drop-query" -> dropQuery = true;
                case "append-slash" -> appendSlash = true;
                case "ignore-empty" -> ignoreEmpty = true;
                case "set-cookie" -> cookie = line.text("a cookie") + "; path=/;";
                case "clear-cookie" -> cookie = line.text("a cookie") + "; path=/; Max-Age=0;";
                default -> throw line.unknown(token, "redirect parameter", PARAMETERS);
            }
        }
        if (kind == null) {
            throw line.missing("location, prefix or scheme with a target");
        }
        LogFormat format =
                point == null
                        ? Expressions.literal(target.text())
                        : load.expressions().format(line, target, point);
        return new HttpAction.Redirect(
                kind, format, code, dropQuery, appendSlash, ignoreEmpty, cookie);
    }

    private static int code(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a redirect code");
        int code = BoundedIntegers.integer(token.text(), 300, 399);
        if (!CODES.contains(code)) {
            throw line.error(
                    token,
                    "'%s' is not a redirect code".formatted(token.text()),
                    "expected 301, 302, 303, 307 or 308");
        }
        return code;
    }
}

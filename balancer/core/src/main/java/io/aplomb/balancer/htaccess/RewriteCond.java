package io.aplomb.balancer.htaccess;

import io.aplomb.balancer.expr.value.RegexMatch;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code RewriteCond}.
 *
 * @param or whether it is an alternative to the next one
 * @param testsClient whether it depends on who the client is
 */
record RewriteCond(boolean or, boolean testsClient, Check check) {
    /** The test of a condition. */
    @FunctionalInterface
    interface Check {
        /** Returns the scope for what follows, or null if the condition is false. */
        Template.@Nullable Scope apply(Template.Scope scope) throws RuleException;
    }

    /** A test without back-references. */
    @FunctionalInterface
    private interface Comparison {
        boolean holds(String value, FileTree tree);
    }

    /** Returns a condition that refuses the requests for which it would be tested. */
    static RewriteCond failing(RuleException problem) {
        return new RewriteCond(
                false,
                false,
                _ -> {
                    throw problem;
                });
    }

    static RewriteCond read(Line line) throws RuleException {
        if (line.keyword(0).equals("expr")) {
            throw line.unsupported("expr");
        }
        Template tested = Template.of(line, line.argument(0));
        Map<String, String> flags = RewriteRule.flags(line);
        boolean ignoreCase = flags.containsKey("nc");
        boolean testsClient = line.keyword(0).matches(".*(cookie|remote_|authorization|referer).*");
        boolean negated = line.argument(1).startsWith("!");
        String pattern = line.argument(1).substring(negated ? 1 : 0);
        Comparison comparison = comparison(line, pattern, ignoreCase);
        if (comparison != null) {
            return new RewriteCond(
                    flags.containsKey("or"),
                    testsClient,
                    scope ->
                            comparison.holds(tested.expand(scope), scope.visit().tree()) != negated
                                    ? scope
                                    : null);
        }
        Line.Expression expression = line.expression(pattern, ignoreCase);
        return new RewriteCond(
                flags.containsKey("or"),
                testsClient,
                scope -> {
                    RegexMatch match = expression.find(tested.expand(scope));
                    if (match == null) {
                        return negated ? scope : null;
                    }
                    return negated ? null : scope.after(match);
                });
    }

    /** Returns null for a regular expression. */
    private static @Nullable Comparison comparison(Line line, String pattern, boolean ignoreCase)
            throws RuleException {
        if (pattern.matches("=.+")) {
            String wanted = pattern.equals("=\"\"") ? "" : pattern.substring(1);
            return (value, _) -> ignoreCase ? value.equalsIgnoreCase(wanted) : value.equals(wanted);
        } else if (pattern.matches("[<>].+|-[xUF]|-(eq|ne|[gl][et]).+")) {
            throw line.unsupported(pattern);
        }
        return switch (pattern) {
            case "-f" -> (value, tree) -> tree.kind(value).isFile();
            case "-s" -> (value, tree) -> tree.kind(value) == FileTree.Kind.FILE;
            case "-d" -> (value, tree) -> tree.kind(value) == FileTree.Kind.DIRECTORY;
            // A link counts as what it leads to. Sites use this test beside -f and -d.
            case "-l", "-L", "-h" -> (_, _) -> false;
            default -> null;
        };
    }
}

package io.aplomb.balancer.htaccess;

import io.aplomb.balancer.expr.convert.PathText;
import io.aplomb.balancer.model.DocumentRoot;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One run of a directory's rewrite rules. It refuses, redirects and hands requests to scripts as
 * Apache does, with two exceptions.
 *
 * <p>A redirect that changes only the scheme or the host is skipped, because that is the task of
 * the load balancer in front. No request is answered with another static file, because such files
 * usually need the fields that {@code Header} adds. If that file is a variant of the requested one,
 * such as its compressed copy, the requested one is sent. Otherwise the rule hides the requested
 * file, which is therefore refused.
 */
final class Rewriter {
    private static final Pattern ORIGIN = Pattern.compile("(?i)https?://[^/]*");
    private static final Pattern SCRIPT = Pattern.compile("(?s)(.+?[.]php)(/.*)?");
    private static final Pattern UNSAFE = Pattern.compile("[^!-~]|#");

    private final Visit visit;
    private final String directory;
    private final String base;

    /**
     * The path that the rules see: relative to the directory, unless a rule has made it absolute.
     */
    private String subject;

    private String query;
    private int changedAt;

    /**
     * Prepares a run.
     *
     * @param directory that of the rules, with its final slash
     * @param base the value of {@code RewriteBase}, if there is one
     */
    Rewriter(Visit visit, String directory, @Nullable String base) {
        this.visit = visit;
        this.directory = directory;
        String whole = visit.file() + visit.pathInfo();
        this.subject = whole.substring(Math.min(directory.length(), whole.length()));
        this.query = visit.request().query();
        String path = visit.request().path();
        String own =
                path.endsWith(subject) ? path.substring(0, path.length() - subject.length()) : "/";
        this.base = (base == null ? own : base).replaceFirst("/?\\z", "/");
    }

    Decision run(List<RewriteRule> rules) throws RuleException {
        int skipped = 0;
        boolean chainFailed = false;
        for (RewriteRule rule : rules) {
            if (skipped > 0) {
                skipped--;
                continue;
            }
            Template.Scope scope = chainFailed ? null : rule.match(visit, subject, file(), query);
            chainFailed = scope == null && rule.has("c");
            if (scope == null) {
                continue;
            }
            rule.assignments().forEach(each -> visit.assign(each.expand(scope), ":", ""));
            Decision decision = apply(rule, scope);
            if (decision != null) {
                return decision;
            }
            skipped = Integer.parseInt(rule.flags().getOrDefault("s", "0"));
        }
        return result(false);
    }

    private String file() {
        return changedAt == 0
                ? visit.file()
                : subject.startsWith("/") ? subject : directory + subject;
    }

    /** Returns null if the next rule follows. */
    private @Nullable Decision apply(RewriteRule rule, Template.Scope scope) {
        int line = rule.pattern().line().number();
        if (rule.status() >= 400) {
            return refusal(rule.status(), line);
        }
        if (!rule.target().text().equals("-")) {
            String[] parts = rule.target().text().split("\\\\?\\?", 2);
            String path = new Template(parts[0]).expand(scope);
            String newQuery = query(rule, parts.length == 1 ? null : parts[1], scope);
            if (rule.status() != 0 || ORIGIN.matcher(path).lookingAt()) {
                return redirect(
                        rule, new Template(parts[0]).expand(scope, PathText::encode), newQuery);
            }
            subject = path;
            query = newQuery;
            changedAt = line;
        }
        return rule.has("l") || rule.has("pt") || rule.has("end") ? result(rule.has("end")) : null;
    }

    private String query(RewriteRule rule, @Nullable String written, Template.Scope scope) {
        String kept = rule.has("qsd") || (written != null && !rule.has("qsa")) ? "" : query;
        String own = written == null ? "" : new Template(written).expand(scope, Rewriter::inQuery);
        return printable(own + (own.isEmpty() || kept.isEmpty() ? "" : "&") + kept);
    }

    private static String inQuery(String decoded) {
        return PathText.encode(decoded).replace("&", "%26").replace("+", "%2B");
    }

    private static String printable(String text) {
        return UNSAFE.matcher(text)
                .replaceAll(each -> "%%%02X".formatted((int) each.group().charAt(0)));
    }

    private @Nullable Decision redirect(RewriteRule rule, String target, String newQuery) {
        Matcher origin = ORIGIN.matcher(target);
        String location = origin.lookingAt() || target.startsWith("/") ? target : base + target;
        String path = origin.lookingAt() ? target.substring(origin.end()) : location;
        String merged = ("/" + path).replaceAll("//+", "/");
        if (merged.equals(PathText.encode(visit.request().path()))
                && newQuery.equals(query)
                && rule.conditions().stream().noneMatch(RewriteCond::testsClient)) {
            return null;
        }
        return new Decision.Redirect(
                rule.status() == 0 ? 302 : rule.status(),
                (origin.lookingAt() ? location : merged)
                        + (newQuery.isEmpty() ? "" : "?" + newQuery));
    }

    private Decision result(boolean isFinal) {
        if (changedAt == 0) {
            return new Decision.Proceed();
        }
        String path =
                (subject.startsWith(visit.root() + "/")
                                ? subject.substring(visit.root().length())
                                : subject.startsWith("/") ? subject : base + subject)
                        .replaceAll("//+", "/");
        if (DocumentRoot.parentSegments(path) > 0) {
            return refusal(403, changedAt);
        } else if (path.equals(visit.request().path())) {
            return new Decision.Proceed();
        }
        FileTree tree = visit.tree();
        Matcher script = SCRIPT.matcher(path);
        if (script.matches() && tree.kind(visit.root() + script.group(1)).isFile()) {
            return new Decision.Script(path, query, isFinal);
        }
        String stem = Visit.lastName(visit.file()).replaceFirst("[.][^.]*\\z", "");
        boolean variant =
                Visit.lastName(path).startsWith(stem + ".")
                        && !Visit.lastName(path).equals(Visit.lastName(visit.file()))
                        && (tree.kind(visit.root() + path).isFile() || tree.kind(file()).isFile());
        return variant || !tree.kind(visit.file()).isFile()
                ? new Decision.Proceed()
                : refusal(403, changedAt);
    }

    private Decision refusal(int status, int line) {
        return new Decision.Refuse(status, directory + Htaccess.NAME + ":" + line);
    }
}

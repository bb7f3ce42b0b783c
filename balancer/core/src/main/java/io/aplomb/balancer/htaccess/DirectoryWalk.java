package io.aplomb.balancer.htaccess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The decision about one request, from the {@code .htaccess} files on the way to its file. As in
 * Apache, that way is the one of the request's path, and not that of the targets of symbolic links.
 * The files are merged from the top down, and then their {@code <Files>} sections in the same
 * order.
 */
public final class DirectoryWalk {
    private static final int FORBIDDEN = 403;

    private final FileTree tree;
    private final List<Found> found = new ArrayList<>();

    /** The file that is being evaluated, for the error log. */
    private String place = "";

    /**
     * A file on the way.
     *
     * @param directory with its final slash
     */
    private record Found(String directory, Htaccess file) {}

    private record Applying(String place, Section section) {}

    private DirectoryWalk(FileTree tree) {
        this.tree = tree;
    }

    /**
     * Decides about a request. It is refused if a file cannot be read, or if a rule that may apply
     * cannot be interpreted.
     *
     * @param root the document root, without a final slash
     * @param top the first directory whose file counts, without a final slash
     * @param path the path below {@code top}, with its first slash
     */
    public static Decision decide(
            Request request, FileTree tree, String root, String top, String path) {
        DirectoryWalk walk = new DirectoryWalk(tree);
        try {
            String file = walk.descend(top, path);
            String pathInfo = (top + path).substring(file.length());
            return walk.evaluate(new Visit(request, tree, root, file, pathInfo));
        } catch (RuleException problem) {
            return new Decision.Refuse(FORBIDDEN, walk.place + ":" + problem.getMessage());
        } catch (IOException unreadable) {
            return new Decision.Refuse(FORBIDDEN, String.valueOf(unreadable.getMessage()));
        } catch (UncheckedIOException unknown) {
            return new Decision.Refuse(503, String.valueOf(unknown.getMessage()));
        }
    }

    /** Reads the files, and returns the path up to the first name that is no directory. */
    private String descend(String top, String path) throws IOException {
        int end = 0;
        while (true) {
            String reached = top + path.substring(0, end);
            if (tree.kind(reached + (end == 0 ? "/" : "")) != FileTree.Kind.DIRECTORY) {
                return reached;
            }
            if (tree.kind(reached + "/" + Htaccess.NAME) != FileTree.Kind.NOTHING) {
                found.add(new Found(reached + "/", tree.rules(reached + "/" + Htaccess.NAME)));
            }
            if (end >= path.length() - 1) {
                return top + path;
            }
            int slash = path.indexOf('/', end + 1);
            end = slash < 0 ? path.length() : slash;
        }
    }

    private Decision evaluate(Visit visit) throws RuleException {
        List<Applying> sections = sections(visit);
        for (Applying each : sections) {
            place = each.place;
            if (each.section.problem != null) {
                throw each.section.problem;
            }
            for (Section.Assignment assignment : each.section.assignments) {
                assignment.apply(visit);
            }
        }
        if (!admits(sections, visit)) {
            return new Decision.Refuse(FORBIDDEN, place);
        }
        Decision rewritten = rewrite(visit);
        if (rewritten instanceof Decision.Refuse || rewritten instanceof Decision.Redirect) {
            return rewritten;
        }
        for (Applying each : sections.reversed()) {
            place = each.place;
            for (Section.Redirect redirect : each.section.redirects) {
                Decision decision = redirect.apply(visit.request(), place);
                if (decision != null) {
                    return decision;
                }
            }
        }
        if (rewritten instanceof Decision.Script) {
            return rewritten;
        }
        List<Containment> containments = new ArrayList<>();
        sections.forEach(each -> containments.addAll(each.section.containments));
        return new Decision.Proceed(Containment.fields(containments, visit));
    }

    private List<Applying> sections(Visit visit) throws RuleException {
        List<Applying> sections = new ArrayList<>();
        found.forEach(
                each -> sections.add(new Applying(each.directory + Htaccess.NAME, each.file.top)));
        for (Found each : found) {
            place = each.directory + Htaccess.NAME;
            for (Section section : each.file.files) {
                if (section.scope.holds(visit)) {
                    sections.add(new Applying(place, section));
                }
            }
        }
        return sections;
    }

    /** For each module, the last section that has one of its directives decides. */
    private boolean admits(List<Applying> sections, Visit visit) throws RuleException {
        boolean required = true;
        boolean runsScripts = true;
        HostRules hosts = new HostRules();
        for (Applying each : sections) {
            Section section = each.section;
            if (!section.requirements.isEmpty()) {
                Requirements any = new Requirements.Group(false, false, section.requirements);
                required =
                        !any.applies(visit) || any.evaluate(visit) == Requirements.Result.GRANTED;
            }
            hosts = section.hosts == null ? hosts : section.hosts;
            runsScripts = section.runsScripts == null ? runsScripts : section.runsScripts;
            if (!section.requirements.isEmpty() || section.hosts != null) {
                place = each.place;
            }
        }
        return hosts.admits(visit, required) && (runsScripts || !visit.file().endsWith(".php"));
    }

    /** Only the rules of the last file that has any count, unless it inherits the others. */
    private Decision rewrite(Visit visit) throws RuleException {
        List<RewriteRule> rules = new ArrayList<>();
        boolean enabled = false;
        Found last = null;
        for (Found each : found) {
            Htaccess file = each.file;
            if (file.rewrites) {
                if (file.inheritance.isEmpty()) {
                    rules.clear();
                }
                rules.addAll(file.inheritance.equals("inherit") ? 0 : rules.size(), file.rules);
                enabled = file.rewriteEngine == null ? enabled : file.rewriteEngine;
                last = each;
            }
        }
        if (last == null
                || !enabled
                || visit.request().round() == Request.Round.FINAL
                || last.directory.equals(visit.file() + "/")) {
            return new Decision.Proceed();
        }
        place = last.directory + Htaccess.NAME;
        return new Rewriter(visit, last.directory, last.file.rewriteBase).run(rules);
    }
}

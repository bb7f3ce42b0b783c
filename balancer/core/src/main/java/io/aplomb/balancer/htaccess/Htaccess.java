package io.aplomb.balancer.htaccess;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One {@code .htaccess} file. Directives that protect nothing are ignored, and every module counts
 * as loaded. Thread-safe, since it does not change once it has been read.
 */
public final class Htaccess {
    /** The name of such a file. */
    public static final String NAME = ".htaccess";

    /** A file is read into memory. Long lists of addresses stay far below this size. */
    public static final int MAX_BYTES = 1 << 20;

    /** The version for {@code <IfVersion>}. */
    private static final int[] VERSION = {2, 4, 62};

    /** The directives that make an unknown section a problem. */
    private static final Pattern RESTRICTING =
            Pattern.compile("require|order|allow|deny|rewriterule|redirect.*|sslrequire.*");

    final Section top = new Section(_ -> true);
    final List<Section> files = new ArrayList<>();
    final List<RewriteRule> rules = new ArrayList<>();

    /** Whether it has a directive of mod_rewrite, and therefore replaces the outer rules. */
    boolean rewrites;

    @Nullable Boolean rewriteEngine;
    @Nullable String rewriteBase;

    /** The value of {@code RewriteOptions} that concerns the outer rules, in lower case. */
    String inheritance = "";

    private final List<RewriteCond> conditions = new ArrayList<>();
    private final List<RuleException> problems = new ArrayList<>();
    private boolean asksForLogin;

    /**
     * Where a line stands.
     *
     * @param limit the test for the methods of a {@code <Limit>}
     * @param container the list to which a {@code Require} belongs
     */
    private record Place(Section section, Visit.Test limit, List<Requirements> container) {
        Place(Section section) {
            this(section, _ -> true, section.requirements);
        }
    }

    private Htaccess() {}

    /** Reads the text of a file. What cannot be interpreted becomes one of its problems. */
    public static Htaccess parse(String text) {
        Htaccess file = new Htaccess();
        try {
            file.read(Line.parse(text), new Place(file.top));
        } catch (RuleException problem) {
            file.report(problem, file.top);
        }
        return file;
    }

    /**
     * Returns the rules that cannot be interpreted, each as {@code LINE: REASON}. The requests to
     * which they may apply are refused.
     */
    public List<String> problems() {
        return problems.stream().map(each -> String.valueOf(each.getMessage())).toList();
    }

    /** Returns whether it requires a login, which no client can have. */
    public boolean asksForLogin() {
        return asksForLogin;
    }

    private void report(RuleException problem, Section section) {
        problems.add(problem);
        section.problem = section.problem == null ? problem : section.problem;
    }

    private void read(List<Line> lines, Place place) {
        for (Line line : lines) {
            try {
                if (line.name().startsWith("<")) {
                    section(line, place);
                } else if (line.key().startsWith("rewrite")) {
                    rewrite(line, place);
                } else {
                    directive(line, place);
                }
            } catch (RuleException problem) {
                report(problem, place.section);
            }
        }
    }

    private void section(Line line, Place place) throws RuleException {
        boolean negated = line.argument(0).startsWith("!");
        switch (line.key()) {
            case "<ifmodule" -> read(negated ? List.of() : line.inside(), place);
            case "<ifdefine" -> read(negated ? line.inside() : List.of(), place);
            case "<ifversion" -> read(hasVersion(line) ? line.inside() : List.of(), place);
            case "<files", "<filesmatch" -> {
                Visit.Test outer = place.section.scope;
                Line.Expression name = names(line);
                Section section =
                        new Section(visit ->
                                outer.holds(visit)
                                        && name.find(Visit.lastName(visit.file())) != null);
                files.add(section);
                read(line.inside(), new Place(section, place.limit, section.requirements));
            }
            case "<limit", "<limitexcept" -> {
                Visit.Test named = Requirements.hasMethod(line.arguments());
                Visit.Test limit = visit -> named.holds(visit) == line.key().equals("<limit");
                read(line.inside(), new Place(place.section, limit, place.container));
            }
            case "<requireall", "<requireany", "<requirenone" -> {
                List<Requirements> members = new ArrayList<>();
                read(line.inside(), new Place(place.section, place.limit, members));
                if (members.isEmpty()) {
                    throw line.refuse("is empty");
                }
                place.container.add(
                        new Requirements.Group(
                                line.key().endsWith("all"), line.key().endsWith("none"), members));
            }
            default -> {
                if (restricts(line)) {
                    throw line.refuse("around access rules is not supported");
                }
            }
        }
    }

    private static boolean restricts(Line line) {
        return RESTRICTING.matcher(line.key()).matches()
                || line.inside().stream().anyMatch(Htaccess::restricts);
    }

    private static Line.Expression names(Line line) throws RuleException {
        if (line.key().endsWith("match") || line.argument(0).equals("~")) {
            return line.expression(line.argument(line.key().endsWith("match") ? 0 : 1), false);
        }
        String regex =
                line.argument(0)
                        .replaceAll("[.+(){}|$]", "\\\\$0")
                        .replace("\\\\.", "\\.")
                        .replace("[!", "[^")
                        .replace("?", ".")
                        .replace("*", ".*");
        return line.expression("(?s)^" + regex + "\\z", false);
    }

    private static boolean hasVersion(Line line) throws RuleException {
        String operator = line.arguments().size() == 1 ? "=" : line.argument(0);
        String version = line.argument(line.arguments().size() == 1 ? 0 : 1);
        if (!operator.matches("!?(==?|[<>]=?)") || !version.matches("\\d{1,4}(\\.\\d{1,4}){0,2}")) {
            throw line.unsupported(String.join(" ", line.arguments()));
        }
        int[] numbers = Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        int order = Arrays.compare(VERSION, Arrays.copyOf(numbers, VERSION.length));
        return operator.contains(order == 0 ? "=" : order < 0 ? "<" : ">")
                != operator.startsWith("!");
    }

    private void directive(Line line, Place place) throws RuleException {
        Section section = place.section;
        switch (line.key()) {
            case "require" -> {
                place.container.add(Requirements.read(line, place.limit));
                asksForLogin |= Requirements.asksForLogin(line);
            }
            case "order", "allow", "deny", "satisfy" -> {
                section.hosts = section.hosts == null ? new HostRules() : section.hosts;
                section.hosts.add(line, place.limit);
            }
            case "setenvif", "setenvifnocase", "browsermatch", "browsermatchnocase" ->
                    section.assignments.add(Section.Assignment.read(line));
            case "redirect", "redirectmatch", "redirectpermanent", "redirecttemp" ->
                    section.redirects.add(Section.Redirect.read(line));
            case "header", "forcetype", "addtype" ->
                    Containment.read(line).ifPresent(section.containments::add);
            case "php_flag" -> {
                if (line.keyword(0).equals("engine")) {
                    section.runsScripts = line.keyword(1).matches("on|1");
                }
            }
            case "sslrequiressl", "sslrequire", "sslverifyclient", "authmerging", "setenvifexpr" ->
                    throw line.refuse("is not supported");
            default -> {}
        }
    }

    private void rewrite(Line line, Place place) throws RuleException {
        if (!place.section.equals(top)) {
            if (restricts(line)) {
                throw line.refuse("inside <Files> is not supported");
            }
            return;
        }
        rewrites = true;
        switch (line.key()) {
            case "rewriteengine" -> rewriteEngine = line.keyword(0).equals("on");
            case "rewritebase" -> rewriteBase = line.argument(0);
            case "rewriteoptions" -> {
                for (int i = 0; i < line.arguments().size(); i++) {
                    if (line.keyword(i).startsWith("inheritdown")) {
                        throw line.unsupported(line.argument(i));
                    }
                    inheritance =
                            line.keyword(i).startsWith("inherit") ? line.keyword(i) : inheritance;
                }
            }
            case "rewritecond" -> conditions.add(condition(line));
            case "rewriterule" -> {
                rules.add(RewriteRule.read(line, conditions, problems));
                conditions.clear();
            }
            default -> {}
        }
    }

    private RewriteCond condition(Line line) {
        try {
            return RewriteCond.read(line);
        } catch (RuleException problem) {
            problems.add(problem);
            return RewriteCond.failing(problem);
        }
    }
}

package io.aplomb.platform.init.project;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Section;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reader of a Procfile, whose commands take precedence over those of a framework. */
record Procfile(Inferred inferred, Facts facts, Diagnostics errors) {
    static final String NAME = "Procfile";

    private static final Pattern PROCESS = Pattern.compile("([\\w-]++)\\s*+:\\s*+(.+)");

    /** Heroku's web server for PHP, with its options and the document root. */
    private static final Pattern PHP =
            Pattern.compile("\\S*heroku-php-\\w+((?: +-\\w +\\S+){0,9})(?: +([\\w./-]+?)/?)?");

    /** An assignment, or a program that may be in the application's own PATH. */
    private static final Pattern NEEDS_ENV =
            Pattern.compile(
                    "(?!(cd|exec|export|set|if|for|while|umask|ulimit|env|npm|node|bundle|java|php|sh|bash)\\s)\\w[\\w.-]*+(=|\\s|$)");

    /** A call of a package manager that only the build has, with its first argument. */
    private static final Pattern MANAGER =
            Pattern.compile(
                    "(?<=^|[;&|=\\s])(?:yarn|pnpm)(?: +(?:run|exec))? +(\\S+?)(?=$|[;&|\\s])( +(?=[^\\s;&|]))?");

    private static final Pattern SCHEDULER =
            Pattern.compile("(?i)(?<![a-z])(clock|cron|schedul|beat)");

    void read(String text) {
        Set<String> names = new HashSet<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            SourcePosition at = new SourcePosition(NAME, i + 1, 0);
            Matcher process = PROCESS.matcher(lines.get(i));
            if (process.matches()) {
                String name =
                        process.group(1).matches("web|release")
                                ? process.group(1)
                                : Inferred.validName(process.group(1), "worker");
                if (!names.add(name)) {
                    errors.error(
                            at, 0, "'%s' appears twice".formatted(name), "remove or rename one");
                }
                add(name, withNpm(process.group(2), at), at);
            } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                errors.error(at, 0, "this line is not NAME: COMMAND");
            }
        }
    }

    /** npm runs the same scripts, and the programs of the dependencies are in PATH. */
    private String withNpm(String command, SourcePosition at) {
        return MANAGER.matcher(command)
                .replaceAll(call -> {
                    String name = call.group(1);
                    if (name.matches("-.*|workspaces?|dlx|install")) {
                        errors.error(
                                at,
                                0,
                                "only the build has Yarn and pnpm",
                                "write this command with npm");
                    }
                    String script = "\"" + Pattern.quote(name) + "\"\\s*:\\s*\"[^\\^~\\d*]";
                    boolean hasArguments = call.group(2) != null;
                    return Matcher.quoteReplacement(
                            name.equals("start") || facts.find("package.json", script).isPresent()
                                    ? "npm run " + name + (hasArguments ? " -- " : "")
                                    : name + (hasArguments ? " " : ""));
                });
    }

    private void add(String name, String command, SourcePosition at) {
        Section application = inferred.application();
        switch (name) {
            case "web" -> web(command, at);
            case "release" -> application.put("release", command, at);
            case "console", "rake" ->
                    inferred.note(
                            at,
                            "left out: %s; 'aplomb app run' runs such a command".formatted(name));
            default -> {
                facts.define("workers", "");
                Section worker = application.section("workers").section(name);
                worker.put("command", command, at);
                if (SCHEDULER.matcher(name + " " + command).find()) {
                    worker.put("single", "true", at);
                }
            }
        }
    }

    private void web(String command, SourcePosition at) {
        Matcher php = PHP.matcher(command);
        if (!php.matches()) {
            facts.define("web", "");
            inferred.application()
                    .put(
                            "command",
                            NEEDS_ENV.matcher(command).lookingAt() ? "env " + command : command,
                            at);
            return;
        }
        inferred.application().put("php", php.group(2) == null ? "." : php.group(2), at);
        if (!php.group(1).isEmpty()) {
            inferred.note(at, "left out: the configuration of Heroku's web server");
        }
    }
}

package io.aplomb.platform.init.project;

import io.aplomb.base.BundledText;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.platform.init.EnvFile;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.ProjectFiles;
import java.util.List;
import java.util.Optional;

/**
 * The directory of a project.
 *
 * @param name the last part of its path
 * @param path its path as the platform file names it
 */
public record Project(String name, String path, ProjectFiles files) {
    private static final String LOCAL_SETTINGS = ".env";

    /** Returns the names of the frameworks that are recognized. */
    public static List<String> frameworks() {
        return rules().stream().map(Rule::name).toList();
    }

    private static List<Rule> rules() {
        return BundledText.rows(Project.class, "frameworks.txt").map(Rule::read).toList();
    }

    /**
     * Returns the application of the first framework that is recognized.
     *
     * @param errors receives the reasons for which it cannot run
     */
    public Optional<Inferred> read(Diagnostics errors) {
        for (Rule framework : rules()) {
            Facts facts = new Facts(files);
            Optional<SourcePosition> source = framework.source(facts, SourcePosition.ofFile(path));
            if (source.isPresent()) {
                return Optional.of(read(framework, facts, source.get(), errors));
            }
        }
        return Optional.empty();
    }

    private Inferred read(Rule framework, Facts facts, SourcePosition source, Diagnostics errors) {
        Inferred inferred = new Inferred(name, framework.name());
        facts.define("database", inferred.name().replace('-', '_'));
        inferred.application().put("files", path, source);
        files.text(Procfile.NAME).ifPresent(new Procfile(inferred, facts, errors)::read);
        framework.apply(facts, source, inferred, errors);
        inferred.sqliteConflict().ifPresent(reason -> errors.error(source, 0, reason));
        if (!inferred.application().has("health")) {
            inferred.note(
                    source,
                    "the project shows no health page, so / must answer with a status below 400; or set 'health'");
        }
        files.text(LOCAL_SETTINGS).ifPresent(text -> noteLocalSettings(text, inferred));
        return inferred;
    }

    /**
     * These are the developer's values, so they are not copied. Each framework has its own syntax.
     */
    private static void noteLocalSettings(String text, Inferred inferred) {
        List<String> names =
                EnvFile.read(LOCAL_SETTINGS, text, new Diagnostics()).stream()
                        .map(EnvFile.Assignment::name)
                        .filter(each -> !each.matches("HOST|PORT|(DATABASE|DB|REDIS)_.*"))
                        .filter(each -> !inferred.application().section("environment").has(each))
                        .distinct()
                        .toList();
        if (!names.isEmpty()) {
            inferred.note(
                    SourcePosition.ofFile(LOCAL_SETTINGS),
                    "a release has this file unless Git ignores it; these are not in 'environment': "
                            + String.join(", ", names));
        }
    }
}

package io.aplomb.platform.plan;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.model.Application;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * What a release of an application was made from. Immutable.
 *
 * @param author see {@link Revision#author}
 * @param commit the Git commit of its files, with its subject; empty if it is unknown
 * @param file the text of the platform file
 * @param files the application's local files
 */
public record Origin(String author, String commit, String file, LocalFiles files) {
    /** Returns the origin that a revision gives an application. */
    public static Origin of(Revision revision, Application application, String commit) {
        return new Origin(
                revision.author(), commit, revision.text(), revision.files().of(application));
    }

    /** Returns the digests of the files. */
    public Set<String> digests() {
        return files.artifacts().stream()
                .map(Artifact::digest)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a copy with another author. */
    public Origin by(String other) {
        return new Origin(other, commit, file, files);
    }

    /** Returns the lines of the file that describe an application. */
    public String section(String application) {
        YamlReader yaml = new YamlReader("", new Diagnostics());
        Node applications =
                Objects.requireNonNull(
                                yaml.entries(yaml.parse(file).orElseThrow(), "")
                                        .get("applications"))
                        .value();
        var entry = Objects.requireNonNull(yaml.entries(applications, "").get(application));
        Mark start = entry.key().getStartMark().orElseThrow();
        int end = file.offsetByCodePoints(0, entry.value().getEndMark().orElseThrow().getIndex());
        String text = file.substring(file.offsetByCodePoints(0, start.getIndex()), end);
        return (" ".repeat(start.getColumn()) + text).stripTrailing().stripIndent() + "\n";
    }
}

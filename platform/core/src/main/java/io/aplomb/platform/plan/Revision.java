package io.aplomb.platform.plan;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Alerts;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Platform;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A platform file that has been applied completely, with all that is needed to plan it again.
 * Immutable.
 *
 * @param author who has applied which copy of it, as {@code USER@COMPUTER:PATH}
 * @param timeMs milliseconds since the epoch
 * @param lab the optional parts that a lab has kept; empty outside a lab
 */
public record Revision(
        String author, long timeMs, String text, LocalFiles files, Optional<Set<LabPart>> lab) {
    /** The end of the author of a revision that {@code app deploy} has made. */
    public static final String DEPLOYED = ":(app deploy)";

    /** Returns the revision that a compiled file becomes. */
    public static Revision of(
            String author,
            long timeMs,
            String text,
            Map<String, String> texts,
            Desired desired,
            boolean inLab) {
        Set<Artifact> artifacts = new HashSet<>();
        desired.artifacts().values().forEach(artifacts::addAll);
        Set<LabPart> kept = EnumSet.noneOf(LabPart.class);
        desired.platform().backups().ifPresent(_ -> kept.add(LabPart.BACKUPS));
        if (!desired.platform().alerts().equals(Alerts.NONE)) {
            kept.add(LabPart.ALERTS);
        }
        return new Revision(
                author,
                timeMs,
                text,
                new LocalFiles(artifacts, texts),
                inLab ? Optional.of(kept) : Optional.empty());
    }

    /**
     * Compiles the site of a machine, unless the file lacks it or this version refuses the file.
     */
    public Optional<Desired> compile(String machine) {
        return site(machine).map(site -> Desired.of(site, files));
    }

    /** Returns the site of a machine as it has been applied, under the same conditions. */
    public Optional<Platform> site(String machine) {
        return site(text, machine);
    }

    /** Like {@link #site(String)}, for another text of the file. */
    public Optional<Platform> site(String other, String machine) {
        return PlatformReader.open("", other, _ -> true, _ -> Optional.empty(), new Diagnostics())
                .flatMap(file -> file.contents().siteOf(machine))
                .map(site -> lab.map(site::inLab).orElse(site));
    }

    /**
     * Returns the digest of the copy that has the file and all its local files, or an empty text if
     * the machines keep none.
     */
    public String bundle() {
        return files.artifacts().stream()
                .filter(Artifact::isForBackup)
                .map(Artifact::digest)
                .findFirst()
                .orElse("");
    }

    /** Returns the keys, and the contents of the local files, in which another revision differs. */
    public List<String> differences(Revision other) {
        Map<String, String> own = values();
        Map<String, String> others = other.values();
        return Stream.concat(own.keySet().stream(), others.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(own.get(key), others.get(key)))
                .toList();
    }

    /**
     * Returns the name that {@link #differences} has for a local file, or for one of the {@link
     * LocalFiles#texts}.
     */
    public static String contentOf(String name) {
        return "the content of " + name;
    }

    /** Returns a copy in which other files replace those with the same path and reader. */
    public Revision with(LocalFiles others) {
        return new Revision(author, timeMs, text, files.with(others), lab);
    }

    /** Returns the value of each key, by its dotted path, and the content of each local file. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        YamlReader yaml = new YamlReader("", new Diagnostics());
        yaml.parse(text).ifPresent(root -> addValues(yaml, "", root, values));
        for (Artifact artifact : files.artifacts()) {
            if (!artifact.source().equals(Artifact.PLATFORM_FILE)) {
                values.merge(
                        contentOf(artifact.source()),
                        artifact.digest(),
                        (one, other) -> one.compareTo(other) < 0 ? one : other);
            }
        }
        files.texts().forEach((name, content) -> values.put(contentOf(name), content));
        return values;
    }

    private static void addValues(
            YamlReader yaml, String path, Node node, Map<String, String> values) {
        if (node instanceof MappingNode) {
            String prefix = path.isEmpty() ? "" : path + ".";
            yaml.entries(node, path)
                    .forEach((key, entry) -> addValues(yaml, prefix + key, entry.value(), values));
        } else {
            values.put(path, yaml.texts(node, path).toString());
        }
    }

    /** Returns an {@link #author} without the name of the file. */
    public static String withoutFile(String author) {
        return author.replaceFirst(":[^:]*$", "");
    }
}

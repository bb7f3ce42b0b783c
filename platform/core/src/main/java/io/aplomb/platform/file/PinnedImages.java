package io.aplomb.platform.file;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * The digests of the images that a file names by a tag. They are added to the text, so the
 * releases, the backups and the other site have them.
 *
 * @param digests each as {@code sha256:HEX}, by application
 */
public record PinnedImages(Map<String, String> digests) {
    /** Returns the images that have only a tag, by application. */
    public static Map<String, Program.Image> tagged(Platform platform) {
        Map<String, Program.Image> images = new TreeMap<>();
        for (Application each : platform.applications()) {
            if (each.program() instanceof Program.Image image && image.isTagged()) {
                images.put(each.name(), image);
            }
        }
        return images;
    }

    /** Returns the digests that a platform has for the tags that the next file still names. */
    public static PinnedImages kept(Platform former, Platform next) {
        Map<String, String> digests = new TreeMap<>();
        tagged(next)
                .forEach((name, image) -> {
                    Optional<Program> before = former.application(name).map(Application::program);
                    if (before.orElse(null) instanceof Program.Image pinned
                            && pinned.source().startsWith(image.source() + "@")) {
                        digests.put(name, pinned.source().substring(image.source().length() + 1));
                    }
                });
        return new PinnedImages(digests);
    }

    /** Returns the text of a valid file, with the digests after the tags. */
    public String addedTo(String file) {
        String text = file;
        for (Map.Entry<String, String> each : digests.entrySet()) {
            YamlReader yaml = new YamlReader("", new Diagnostics());
            Node node = yaml.parse(text).orElseThrow();
            for (String key : new String[] {"applications", each.getKey(), "image"}) {
                node = Objects.requireNonNull(yaml.entries(node, "").get(key)).value();
            }
            String image = ((ScalarNode) node).getValue();
            // Two applications can share the value through an anchor.
            if (!image.contains("@")) {
                text =
                        text.substring(
                                        0,
                                        text.offsetByCodePoints(
                                                0, node.getStartMark().orElseThrow().getIndex()))
                                + node.getAnchor()
                                        .map(anchor -> "&" + anchor.getValue() + " ")
                                        .orElse("")
                                + "'%s@%s'".formatted(image, each.getValue())
                                + text.substring(
                                        text.offsetByCodePoints(
                                                0, node.getEndMark().orElseThrow().getIndex()));
            }
        }
        return text;
    }
}

package io.aplomb.platform.compile;

import java.util.Map;
import java.util.Objects;

/**
 * The local files that a platform file names, by their paths in it.
 *
 * @param texts the contents of the user's own configurations
 */
public record LocalFiles(Map<String, Artifact> artifacts, Map<String, String> texts) {
    Artifact artifact(String path) {
        return Objects.requireNonNull(artifacts.get(path), path);
    }

    String text(String path) {
        return Objects.requireNonNull(texts.get(path), path);
    }
}

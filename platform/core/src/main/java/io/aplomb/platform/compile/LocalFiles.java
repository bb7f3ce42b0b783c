package io.aplomb.platform.compile;

import io.aplomb.platform.model.Application;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The local files that a platform file names, by their paths in it.
 *
 * @param texts the contents of the user's own configurations
 */
public record LocalFiles(Set<Artifact> artifacts, Map<String, String> texts) {
    /** Returns an application's copy. Only applications with the same account share one. */
    Artifact artifact(Application application, String path) {
        return artifacts.stream()
                .filter(
                        each ->
                                each.source().equals(path)
                                        && each.reader().equals(application.account().name()))
                .findFirst()
                .orElseThrow();
    }

    String text(String path) {
        return Objects.requireNonNull(texts.get(path), path);
    }
}

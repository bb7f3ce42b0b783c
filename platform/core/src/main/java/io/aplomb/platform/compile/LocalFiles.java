package io.aplomb.platform.compile;

import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * The local files that a platform file names, by their paths in it.
 *
 * @param texts the contents of the user's own configurations
 */
public record LocalFiles(Set<Artifact> artifacts, Map<String, String> texts) {
    /** Returns an application's copy. Only applications with the same account share one. */
    Artifact artifact(Application application, String path) {
        return artifact(application.account(), path);
    }

    /** Returns the copy that an account can read. */
    Artifact artifact(Account reader, String path) {
        return artifacts.stream()
                .filter(each -> each.source().equals(path) && each.reader().equals(reader.name()))
                .findFirst()
                .orElseThrow();
    }

    String text(String path) {
        return Objects.requireNonNull(texts.get(path), path);
    }

    /**
     * Returns the copy in which an application runs, which is the result of its build if it has
     * one.
     */
    Artifact release(Application application, String path) {
        Artifact source = artifact(application, path);
        return application
                .deployment()
                .build()
                .map(line -> String.join("\n", source.digest(), application.name(), line))
                .map(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)))
                .map(hash -> HexFormat.of().toHexDigits(hash.getLeastSignificantBits()))
                .map(
                        digest ->
                                new Artifact(
                                        path, source.reader(), digest, application.name(), true))
                .orElse(source);
    }
}

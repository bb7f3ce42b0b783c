package io.aplomb.platform.compile;

import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Entry;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The local files that a platform file names, by their paths in it.
 *
 * @param texts the contents of the user's own configurations, and the digests of {@link #inputsOf}
 *     and the {@link #SYSTEMS}
 */
public record LocalFiles(Set<Artifact> artifacts, Map<String, String> texts) {
    /**
     * The key of the text that names the operating systems for which dependencies are installed.
     */
    public static final String SYSTEMS = "the machines' os-release";

    /**
     * Returns the key of the text that is the digest of the inputs of an application's
     * dependencies.
     */
    public static String inputsOf(String application) {
        return application + Build.DEPENDENCIES;
    }

    /** Returns the part that belongs to an application. */
    public LocalFiles of(Application application) {
        Map<String, String> own = new HashMap<>(texts);
        own.keySet().retainAll(Set.of(inputsOf(application.name())));
        return new LocalFiles(
                application.program().localPaths().stream()
                        .map(path -> artifact(application, path))
                        .collect(Collectors.toSet()),
                own);
    }

    /** Returns a copy in which other files replace those with the same path and reader. */
    public LocalFiles with(LocalFiles others) {
        Set<Artifact> all = new HashSet<>(artifacts);
        for (Artifact other : others.artifacts) {
            all.removeIf(known ->
                    known.source().equals(other.source()) && known.reader().equals(other.reader()));
            all.add(other);
        }
        Map<String, String> merged = new HashMap<>(texts);
        merged.putAll(others.texts);
        return new LocalFiles(all, merged);
    }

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

    /** Returns the copy of the entry's certificate, if that is a local file. */
    public Optional<Artifact> certificate(Entry entry) {
        return artifacts.stream()
                .filter(copy ->
                        entry.certificate().equals(Optional.of(copy.source()))
                                && copy.reader().equals(Artifact.DATA_PLANE))
                .findFirst();
    }

    String text(String path) {
        return Objects.requireNonNull(texts.get(path), path);
    }

    /** Returns the directory of a build, whose digest depends on its input and its command. */
    static Artifact result(Application application, String path, String input, String line) {
        String text = String.join("\n", input, application.name(), line);
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return new Artifact(
                path,
                application.account().name(),
                HexFormat.of().toHexDigits(hash.getLeastSignificantBits()),
                application.name(),
                true);
    }
}

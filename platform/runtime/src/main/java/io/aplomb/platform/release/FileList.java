package io.aplomb.platform.release;

import io.aplomb.storage.restic.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The contents of a {@link SourceTree} at one time. Immutable.
 *
 * @param entries their paths begin with the tree's name
 * @param omitted the paths that the ignore file names, without their contents
 */
public record FileList(SourceTree tree, List<Manifest.Entry> entries, List<Path> omitted) {
    /** The paths that fit on the line of a warning. */
    private static final int MAX_LISTED = 8;

    /** An exported key of the backups can contain a private key and the host keys of SSH. */
    public static final int MAX_KEY_BYTES = 32 << 10;

    /** The second line of a private key. The first can be the same in many keys. */
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("PRIVATE KEY-----\\s++\\S++\\s++([A-Za-z0-9+/]{32,})");

    /** Copies the lists. */
    public FileList {
        entries = List.copyOf(entries);
        omitted = List.copyOf(omitted);
    }

    /** Lists a tree, and reads the files whose hashes the cache lacks. */
    public static FileList scan(SourceTree tree, HashCache cache) throws IOException {
        List<Manifest.Entry> entries = new ArrayList<>();
        List<Path> omitted = new ArrayList<>();
        tree.walk(cache, entries::add, omitted::add);
        cache.save();
        FileList all = new FileList(tree, entries, omitted);
        // Administrators export a key where they run commands, and a web server may publish that.
        return all.withoutKeys(Repository::isExported);
    }

    /** Returns the list without a certificate, and without the files that have its key. */
    public FileList withoutCertificate(Path file, String text) throws IOException {
        Matcher key = PRIVATE_KEY.matcher(text);
        FileList rest = without(Set.of(file));
        return key.find() ? rest.withoutKeys(other -> other.contains(key.group(1))) : rest;
    }

    private FileList withoutKeys(Predicate<String> isKey) throws IOException {
        Set<Path> keys = new HashSet<>();
        texts(this::mayBeKey, MAX_KEY_BYTES)
                .forEach((path, text) -> {
                    if (isKey.test(text)) {
                        keys.add(file(path));
                    }
                });
        return without(keys);
    }

    private boolean mayBeKey(Manifest.Entry entry) {
        int slash = entry.path().lastIndexOf('/');
        String name = entry.path().substring(slash + 1).toLowerCase(Locale.ROOT);
        return tree.filtered()
                && entry.sizeBytes() <= MAX_KEY_BYTES
                && slash > 0
                && (slash == tree.name().length() || name.contains("key") || name.endsWith(".pem"));
    }

    /** Returns the list without some files below the top of the tree, by their absolute paths. */
    private FileList without(Set<Path> files) {
        Set<String> paths = new HashSet<>();
        for (Path file : files) {
            if (file.startsWith(tree.path()) && !file.equals(tree.path())) {
                paths.add(tree.name() + "/" + tree.path().relativize(file));
            }
        }
        return new FileList(
                tree,
                entries.stream().filter(entry -> !paths.contains(entry.path())).toList(),
                omitted);
    }

    /**
     * Returns the list of a tree that has been extracted, without reading it.
     *
     * @param top its path in the manifest
     */
    public static FileList of(SourceTree tree, Manifest manifest, String top) {
        return new FileList(
                tree,
                manifest.entries().stream()
                        .filter(entry -> entry.isAtOrBelow(top))
                        .map(entry -> entry.at(tree.name() + entry.path().substring(top.length())))
                        .toList(),
                List.of());
    }

    /** Returns warnings about files that may be copied, or left out, by mistake. */
    public List<String> warnings() {
        List<Path> settings = new ArrayList<>();
        for (Manifest.Entry entry : entries) {
            if (entry.kind().hasContents()
                    && (entry.path().endsWith("/.env") || entry.path().endsWith("/.env.local"))) {
                settings.add(Path.of(entry.path()));
            }
        }
        String ignoreFile = tree.name() + "/" + SourceTree.OWN_IGNORE_FILE;
        List<String> warnings = new ArrayList<>();
        if (!settings.isEmpty()) {
            warnings.add(
                    "the release contains %s; if these are a developer's settings, name the file in %s"
                            .formatted(listed(settings), ignoreFile));
        }
        if (!omitted.isEmpty() && !has(ignoreFile)) {
            warnings.add(
                    ".gitignore keeps %s out of the release; to choose what is left out, write %s"
                            .formatted(listed(omitted), ignoreFile));
        }
        return warnings;
    }

    /**
     * Returns a digest of a file or directory in the tree, which does not depend on the tree's
     * name.
     */
    public Optional<String> digestOf(String relative) throws IOException {
        String top = tree.name() + "/" + relative;
        List<Manifest.Entry> part =
                entries.stream()
                        .filter(entry -> entry.isAtOrBelow(top))
                        .map(entry -> entry.at(entry.path().substring(top.length())))
                        .toList();
        return part.isEmpty() ? Optional.empty() : Optional.of(new Manifest("", part).digest());
    }

    /** Returns the first bytes of the files that have a name, one per character, by their paths. */
    public Map<String, String> texts(String name, int maxBytes) throws IOException {
        return texts(entry -> entry.path().endsWith("/" + name), maxBytes);
    }

    private Map<String, String> texts(Predicate<Manifest.Entry> wanted, int maxBytes)
            throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (SourceTree.Opener opener = new SourceTree.Opener()) {
            for (Manifest.Entry entry : entries) {
                if (entry.kind().hasContents() && wanted.test(entry)) {
                    try (InputStream in =
                            Channels.newInputStream(opener.open(file(entry.path())))) {
                        texts.put(
                                entry.path(),
                                new String(in.readNBytes(maxBytes), StandardCharsets.ISO_8859_1));
                    }
                }
            }
        }
        return texts;
    }

    private Path file(String entry) {
        return tree.path().resolve(entry.substring(tree.name().length() + 1));
    }

    private boolean has(String path) {
        return entries.stream().anyMatch(entry -> entry.path().equals(path));
    }

    private static String listed(List<Path> paths) {
        String rest =
                paths.size() > MAX_LISTED
                        ? " and %d more".formatted(paths.size() - MAX_LISTED)
                        : "";
        return paths.stream()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .limit(MAX_LISTED)
                .map(Path::toString)
                .collect(Collectors.joining(", ", "", rest));
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import org.jspecify.annotations.Nullable;

/** Files a configuration names: where they are and whether they are there. */
final class Paths {

    private final RelativeFiles files;

    Paths(RelativeFiles files) {
        this.files = files;
    }

    /** Has relative paths begin somewhere else; null for where the program was started. */
    void beginAt(@Nullable String directory) {
        files.beginAt(directory);
    }

    /** Where relative paths begin. */
    @Nullable String directory() {
        return files.directory();
    }

    /** The next word as the path of a file that exists. */
    String file(Line line, @Nullable String base, String expected) throws Refusal {
        Word word = line.take(expected);
        String path = resolved(base, word.text());
        check(line, word, path, expected);
        return path;
    }

    /** Refuses a word whose file does not exist. */
    void check(Line line, Word word, String path, String expected) throws Refusal {
        if (files.kindAt(path) != FileResolver.Kind.FILE) {
            refuseIfDenied(line, word, path);
            throw line.error(word, "no file '%s'".formatted(path), "expected " + expected);
        }
    }

    /** The next word as the path of a file or directory that exists. */
    String fileOrDirectory(Line line, @Nullable String base, String expected) throws Refusal {
        Word word = line.take(expected);
        String path = resolved(base, word.text());
        if (files.kindAt(path) == FileResolver.Kind.ABSENT) {
            refuseIfDenied(line, word, path);
            throw line.error(
                    word, "no file or directory '%s'".formatted(path), "expected " + expected);
        }
        return path;
    }

    /** The next word as what {@code ca-file} takes: a file, a directory, or the machine's own. */
    String authorities(Line line, @Nullable String base) throws Refusal {
        return line.takeIf(CertificateSearch.SYSTEM_CA)
                ? CertificateSearch.SYSTEM_CA
                : fileOrDirectory(line, base, "a file of CAs");
    }

    private void refuseIfDenied(Line line, Word word, String path) throws Refusal {
        if (files.isDeniedAt(path)) {
            throw line.error(
                    word,
                    "cannot read '%s': Permission denied".formatted(path),
                    "let the 'user' of the process read it, or restart; only in master mode does root read for a reload");
        }
    }

    boolean exists(String path) {
        return files.kindAt(path) != FileResolver.Kind.ABSENT;
    }

    /** The bytes of the file a word names. */
    Bytes bytes(Line line, Word word) throws Refusal {
        return switch (files.read(word.text())) {
            case FileResolver.Content.Octets(Bytes bytes) -> bytes;
            case FileResolver.Content.Unreadable(String reason) ->
                    throw line.error(word, "cannot read '%s': %s".formatted(word.text(), reason));
        };
    }

    /** Where a path of the configuration leads. */
    String resolved(@Nullable String base, String path) {
        return files.located(base == null || path.startsWith("/") ? path : base + "/" + path);
    }

    /** As {@link FileResolver#address}. */
    @Nullable String address(String host) {
        return files.address(host);
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import org.jspecify.annotations.Nullable;

/** Resolution and existence checks for the files that a configuration refers to. */
final class Paths {

    private final RelativeFiles files;

    Paths(RelativeFiles files) {
        this.files = files;
    }

    /** Sets the base directory of relative paths; null for the working directory. */
    void beginAt(@Nullable String directory) {
        files.beginAt(directory);
    }

    /** Returns the base directory of relative paths. */
    @Nullable String directory() {
        return files.directory();
    }

    /** Parses the next token as the path of an existing file. */
    String file(Line line, @Nullable String base, String expected) throws Refusal {
        Word word = line.take(expected);
        String path = resolved(base, word.text());
        check(line, word, path, expected);
        return path;
    }

    /** Fails if the file does not exist. */
    void check(Line line, Word word, String path, String expected) throws Refusal {
        if (files.kindAt(path) != FileResolver.Kind.FILE) {
            refuseIfDenied(line, word, path);
            throw line.error(word, "no file '%s'".formatted(path), "expected " + expected);
        }
    }

    /** Parses the next token as the path of an existing file or directory. */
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

    /** Parses the argument of {@code ca-file}: a file, a directory or the system trust store. */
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
                    "make it readable by the 'user' of the process, or restart; a reload"
 + " reads files as root only in master mode");
        }
    }

    boolean exists(String path) {
        return files.kindAt(path) != FileResolver.Kind.ABSENT;
    }

    /** Reads the file that the token names. */
    Bytes bytes(Line line, Word word) throws Refusal {
        return switch (files.read(word.text())) {
            case FileResolver.Content.Octets(Bytes bytes) -> bytes;
            case FileResolver.Content.Unreadable(String reason) ->
                    throw line.error(word, "cannot read '%s': %s".formatted(word.text(), reason));
        };
    }

    /** Resolves a path against an optional base directory and the default path. */
    String resolved(@Nullable String base, String path) {
        return files.located(base == null || path.startsWith("/") ? path : base + "/" + path);
    }

    /** Delegates to {@link FileResolver#address}. */
    @Nullable String address(String host) {
        return files.address(host);
    }
}

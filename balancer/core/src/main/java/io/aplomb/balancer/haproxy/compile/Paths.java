package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import org.jspecify.annotations.Nullable;

/** Resolution and existence checks for the files that a configuration refers to. */
final class Paths {

    private final RelativeFiles files;

    Paths(RelativeFiles files) {
        this.files = files;
    }

    /** Sets the base directory of relative paths; null for the working directory. */
    void setBaseDirectory(@Nullable String directory) {
        files.setBaseDirectory(directory);
    }

    /** Returns the base directory of relative paths. */
    @Nullable String directory() {
        return files.directory();
    }

    /** Parses the next token as the path of an existing file. */
    String file(Line line, @Nullable String base, String expected) throws InvalidLineException {
        ConfigToken token = line.take(expected);
        String path = resolved(base, token.text());
        check(line, token, path, expected);
        return path;
    }

    /** Fails if the file does not exist. */
    void check(Line line, ConfigToken token, String path, String expected)
            throws InvalidLineException {
        if (files.kindAt(path) != FileResolver.Kind.FILE) {
            failIfDenied(line, token, path);
            throw line.error(token, "no file '%s'".formatted(path), "expected " + expected);
        }
    }

    /** Parses the next token as the path of an existing file or directory. */
    String fileOrDirectory(Line line, @Nullable String base, String expected)
            throws InvalidLineException {
        ConfigToken token = line.take(expected);
        String path = resolved(base, token.text());
        if (files.kindAt(path) == FileResolver.Kind.ABSENT) {
            failIfDenied(line, token, path);
            throw line.error(
                    token, "no file or directory '%s'".formatted(path), "expected " + expected);
        }
        return path;
    }

    /** Parses the argument of {@code ca-file}: a file, a directory or the system trust store. */
    String authorities(Line line, @Nullable String base) throws InvalidLineException {
        return line.takeIf(CertificateSearch.SYSTEM_CA)
                ? CertificateSearch.SYSTEM_CA
                : fileOrDirectory(line, base, "a file of CAs");
    }

    private void failIfDenied(Line line, ConfigToken token, String path)
            throws InvalidLineException {
        if (files.isDeniedAt(path)) {
            throw line.error(
                    token,
                    "cannot read '%s': Permission denied".formatted(path),
                    "make it readable by the 'user' of the process, or restart; a reload"
                            + " reads files as root only in master mode");
        }
    }

    FileResolver resolver() {
        return files;
    }

    boolean exists(String path) {
        return files.kindAt(path) != FileResolver.Kind.ABSENT;
    }

    /** Reads the file that the token names. */
    Bytes bytes(Line line, ConfigToken token) throws InvalidLineException {
        return switch (files.read(token.text())) {
            case FileResolver.Content.Data(Bytes bytes) -> bytes;
            case FileResolver.Content.Unreadable(String reason) ->
                    throw line.error(token, "cannot read '%s': %s".formatted(token.text(), reason));
        };
    }

    /** Resolves a path against an optional base directory and the default path. */
    String resolved(@Nullable String base, String path) {
        return files.resolve(base == null || path.startsWith("/") ? path : base + "/" + path);
    }

    /** Delegates to {@link FileResolver#address}. */
    @Nullable String address(String host) {
        return files.address(host);
    }
}

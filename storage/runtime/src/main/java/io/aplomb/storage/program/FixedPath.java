package io.aplomb.storage.program;

import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * The check that only root can rename or replace a directory. Another user could put a link in its
 * place, and so direct a mount, {@code chattr} or a copy to any other directory.
 */
public final class FixedPath {
    /** The permission to write, for the group or for all. */
    private static final int OTHERS_WRITE = 0022;

    private static final int STICKY = 01000;

    private FixedPath() {}

    /** Returns the nearest directory above an absolute path that exists. */
    public static Path existingAncestor(Path path) {
        Path parent = Objects.requireNonNullElse(path.getParent(), path);
        return Files.exists(parent, LinkOption.NOFOLLOW_LINKS) ? parent : existingAncestor(parent);
    }

    /**
     * Fails unless only root can decide where an absolute path leads. The path need not exist, and
     * any user may own the directory itself.
     */
    public static void require(Path path) throws IOException {
        Path parent = existingAncestor(path);
        if (SystemAccount.controlling(parent).switched() || isShared(parent, path)) {
            throw new IOException(
                    "a user other than root can rename or replace %s; choose a directory whose parents only root can change"
                            .formatted(path));
        }
    }

    /** Returns the message of {@link #require}, or nothing if it succeeds. */
    public static Optional<String> obstacle(Path path) {
        try {
            require(path);
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    private static boolean isShared(Path parent, Path path) throws IOException {
        int mode = (int) Files.getAttribute(parent, "unix:mode");
        return (mode & OTHERS_WRITE) != 0
                && ((mode & STICKY) == 0
                        || !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        || SystemAccount.controlling(path).switched());
    }
}

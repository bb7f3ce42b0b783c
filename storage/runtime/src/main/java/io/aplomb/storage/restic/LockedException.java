package io.aplomb.storage.restic;

import java.io.IOException;

/** A failure of restic that another process's lock on the repository has caused. */
public final class LockedException extends IOException {
    private static final long serialVersionUID = 1L;

    LockedException(String message) {
        super(message);
    }

    /** Returns whether restic's errors name a lock. Before 0.17, it has no exit code for that. */
    static boolean isCauseOf(String errors) {
        return errors.contains("repository is already locked");
    }
}

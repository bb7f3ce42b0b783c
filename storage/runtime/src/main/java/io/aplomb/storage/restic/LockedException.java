package io.aplomb.storage.restic;

import java.io.IOException;

/** A failure of restic that another process's lock on the repository has caused. */
public final class LockedException extends IOException {
    private static final long serialVersionUID = 1L;

    LockedException(String message) {
        super(message);
    }

    /** Returns whether restic's errors name a lock. Only version 0.17 has an exit code for it. */
    static boolean isCauseOf(String errors) {
        return errors.contains("repository is already locked");
    }
}

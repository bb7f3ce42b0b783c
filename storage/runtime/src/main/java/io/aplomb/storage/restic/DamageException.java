package io.aplomb.storage.restic;

import java.io.IOException;

/** A failure of restic that damaged data in the repository may have caused. */
public final class DamageException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message is for the administrator. */
    public DamageException(String message) {
        super(message);
    }
}

package io.aplomb.storage.mirror;

/** Thrown for a request that the state of a mirror does not allow. The message is for the user. */
public final class MirrorRefusedException extends Exception {

    private static final long serialVersionUID = 1;

    MirrorRefusedException(String message) {
        super(message);
    }
}

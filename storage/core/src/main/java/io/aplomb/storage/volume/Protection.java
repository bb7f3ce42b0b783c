package io.aplomb.storage.volume;

/** A measure with which a server keeps unprivileged users away from a brick. */
public enum Protection {
    /** Its glusterd accepts only TLS connections with a trusted certificate. */
    MANAGEMENT_TLS,
    /** Only root can reach the brick's directory. */
    PRIVATE_DIRECTORY
}

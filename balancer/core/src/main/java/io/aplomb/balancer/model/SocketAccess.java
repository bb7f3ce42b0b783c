package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * Ownership and permissions of a unix socket file (manual 5.1 {@code mode}, {@code user}, {@code
 * uid}, {@code group}, {@code gid}). A name takes precedence over a numeric ID.
 *
 * @param mode the permission bits, or -1 to apply the process's umask
 * @param uid the owner, or -1 to leave it unchanged
 * @param gid the group, or -1 to leave it unchanged
 */
public record SocketAccess(
        int mode, int uid, int gid, @Nullable String user, @Nullable String group) {

    /** Leaves everything unchanged. */
    public static final SocketAccess DEFAULT = new SocketAccess(-1, -1, -1, null, null);
}

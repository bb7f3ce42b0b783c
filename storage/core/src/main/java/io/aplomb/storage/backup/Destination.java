package io.aplomb.storage.backup;

import io.aplomb.base.VersionRange;

/**
 * A restic repository. Immutable.
 *
 * @param owner a random identifier that marks the snapshots that this cluster has written
 * @param attachedAtMs when this cluster created or imported it
 * @param needsCleaning whether it may have expired snapshots or abandoned locks
 * @param damaged whether damage has been found and its repair has not ended
 */
public record Destination(
        String name,
        Access access,
        String owner,
        long attachedAtMs,
        boolean keyExported,
        boolean needsCleaning,
        Attempts cleaning,
        boolean damaged) {
    /** Before version 0.14, restic cannot copy snapshots from another repository. */
    public static final VersionRange RESTIC = new VersionRange("restic", "0.14", "");

    /**
     * The way to reach a repository.
     *
     * @param location a text that {@link Location#parse} accepts
     * @param credentialsSecret the name of the secret with the key or the login; empty for a
     *     directory
     * @param knownHosts the SSH server's keys, in the format of {@code known_hosts}
     */
    public record Access(String location, String credentialsSecret, String knownHosts) {}

    /** Returns the name of the secret from which the encryption key is derived. */
    public static String keySecret(String destination) {
        return "backup-" + destination + "-key";
    }

    /** Returns the name of the secret that identifies the previous key, until that is removed. */
    public static String previousKeySecret(String destination) {
        return keySecret(destination) + ".old";
    }

    /** Returns the name of the secret that gets the credentials of an imported destination. */
    public static String credentialsSecret(String destination) {
        return "backup-" + destination + "-credentials";
    }

    /** Returns whether the cluster deletes nothing from the repository, other than locks. */
    public boolean isAppendOnly() {
        return Location.parse(access.location()).orElse(null) instanceof Location.Rest;
    }

    /** Returns a copy whose key is known to exist outside the cluster. */
    public Destination withKeyExported() {
        return new Destination(
                name, access, owner, attachedAtMs, true, needsCleaning, cleaning, damaged);
    }

    /** Returns a copy whose key has not been exported. */
    public Destination withNewKey() {
        return new Destination(
                name, access, owner, attachedAtMs, false, needsCleaning, cleaning, damaged);
    }

    /** Returns a copy that is cleaned soon. */
    public Destination withCleaningDue() {
        return withCleaning(true, cleaning);
    }

    /** Returns a copy whose repair has begun or ended. */
    public Destination withDamaged(boolean now) {
        return new Destination(
                name, access, owner, attachedAtMs, keyExported, needsCleaning, cleaning, now);
    }

    Destination withCleaning(boolean needed, Attempts attempts) {
        return new Destination(
                name, access, owner, attachedAtMs, keyExported, needed, attempts, damaged);
    }
}

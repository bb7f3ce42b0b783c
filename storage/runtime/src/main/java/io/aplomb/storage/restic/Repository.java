package io.aplomb.storage.restic;

import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Location;
import java.io.IOException;

/**
 * Everything that is needed to open a repository, which is also the content of an exported key.
 * Immutable.
 *
 * @param location a text that {@link Location#parse} accepts
 * @param password the password of restic
 * @param credentials an SSH private key, or {@code ACCESS_KEY:SECRET_KEY} for S3, or {@code
 *     USER:PASSWORD} for REST; else empty
 * @param knownHosts the SSH server's keys; if empty, the key that it presents is accepted
 */
public record Repository(
        String name, String location, String password, String credentials, String knownHosts) {
    /** Returns the repository of a destination, with the values of its secrets. */
    public static Repository of(Destination destination, SecretSource secrets) throws IOException {
        Destination.Access access = destination.access();
        return new Repository(
                destination.name(),
                access.location(),
                secrets.value(Destination.keySecret(destination.name())),
                access.credentialsSecret().isEmpty()
                        ? ""
                        : secrets.value(access.credentialsSecret()),
                access.knownHosts());
    }

    @Override
    public String toString() {
        return "Repository[" + location + "]";
    }
}

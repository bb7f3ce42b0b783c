package io.aplomb.storage.restic;

import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Location;
import java.io.IOException;
import java.util.stream.Stream;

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

    /**
     * Reads an exported key.
     *
     * @param file its name, for the error
     */
    public static Repository parse(String file, String text) throws IOException {
        try {
            return Json.read(text, Repository.class);
        } catch (IOException malformed) {
            throw new IOException(
                    file + " is not the output of aplomb backup export-key", malformed);
        }
    }

    /** Returns whether a text is an exported key. */
    public static boolean isExported(String text) {
        return Stream.of(Repository.class.getRecordComponents())
                        .allMatch(part -> text.contains('"' + part.getName() + "\":"))
                && text.stripLeading().startsWith("{");
    }

    /** Returns the same repository at a location. The keys of another SSH server are unknown. */
    public Repository at(String other) {
        return new Repository(
                name, other, password, credentials, other.equals(location) ? knownHosts : "");
    }

    @Override
    public String toString() {
        return "Repository[" + location + "]";
    }
}

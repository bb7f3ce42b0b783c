package io.aplomb.storage.backup;

/**
 * The description from which a destination is created. Immutable.
 *
 * @param access without known hosts, the key that an SSH server presents is trusted
 */
public record DestinationSpec(String name, Destination.Access access) {
    /** Creates a description without known hosts. The secret is empty for a directory. */
    public DestinationSpec(String name, String location, String credentialsSecret) {
        this(name, new Destination.Access(location, credentialsSecret, ""));
    }
}

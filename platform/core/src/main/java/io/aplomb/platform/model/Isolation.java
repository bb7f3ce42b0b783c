package io.aplomb.platform.model;

import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Optional;

/**
 * The limits that keep a staging platform away from the customers of the real one. Immutable.
 *
 * @param clients the other hosts that may use the entry; empty if all may
 * @param outgoing the other hosts to which the applications may connect; empty if all
 * @param uploads whether a refresh copies the shared files
 */
public record Isolation(
        Optional<List<IpNetwork>> clients, Optional<List<IpNetwork>> outgoing, boolean uploads) {
    /** The word that stands for all hosts. */
    public static final String ANY = "any";
}

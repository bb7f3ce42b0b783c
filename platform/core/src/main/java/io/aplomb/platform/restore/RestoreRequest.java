package io.aplomb.platform.restore;

import io.aplomb.storage.backup.Moment;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the administrator has asked {@code aplomb restore} for. Immutable.
 *
 * @param moment its job is the one from which the database comes
 * @param server whether the whole database server is replaced, and not the applications' databases
 * @param kept the parts that stay as they are: {@link #FILES}, {@link #VALKEY} and secrets
 * @param undo whether the moment is the one before the last restore
 */
public record RestoreRequest(
        List<String> applications, Moment moment, boolean server, List<String> kept, boolean undo) {
    /** The name of the shared files among the parts. */
    public static final String FILES = "files";

    /** The name of the keys in Valkey among the parts. */
    public static final String VALKEY = "valkey";

    /** The beginning of the name of a secret among the parts. */
    public static final String SECRET = "secret:";

    /** Sorts the lists, so that a repeated request is equal. */
    public RestoreRequest {
        applications = List.copyOf(new TreeSet<>(applications));
        kept = List.copyOf(new TreeSet<>(kept));
    }

    /** Returns whether it asks for the last state that the backups have. */
    public boolean isLatest() {
        return moment.backup().isEmpty() && moment.timeMs() == 0;
    }

    /** Returns the names of the secrets that keep their values. */
    public List<String> keptSecrets() {
        return kept.stream()
                .filter(part -> part.startsWith(SECRET))
                .map(part -> part.substring(SECRET.length()))
                .toList();
    }

    /** Returns the request that returns the same parts to the time at which this one held them. */
    public RestoreRequest inverse(Moment before) {
        return new RestoreRequest(applications, before, server, kept, true);
    }

    /** Returns a copy that keeps more parts. */
    public RestoreRequest keeping(List<String> parts) {
        return new RestoreRequest(
                applications,
                moment,
                server,
                Stream.concat(kept.stream(), parts.stream()).toList(),
                undo);
    }
}

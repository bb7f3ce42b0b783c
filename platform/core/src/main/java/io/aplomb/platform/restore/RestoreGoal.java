package io.aplomb.platform.restore;

import io.aplomb.storage.backup.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The state to which each part returns. A part without a moment stays as it is. Immutable.
 *
 * @param keys one for each Valkey, which is emptied unless that names a backup
 */
public record RestoreGoal(
        RestoreRequest request,
        Optional<Moment> database,
        Optional<Moment> files,
        Optional<Moment> secrets,
        List<Moment> keys) {
    /** Copies the list. */
    public RestoreGoal {
        keys = List.copyOf(keys);
    }

    /** Returns a copy that leaves more parts as they are. */
    public RestoreGoal keeping(List<String> parts) {
        return new RestoreGoal(
                request.keeping(parts),
                database,
                files.filter(_ -> !parts.contains(RestoreRequest.FILES)),
                secrets,
                parts.contains(RestoreRequest.VALKEY) ? List.of() : keys);
    }

    /** Returns whether it has each part that another goal changes. */
    boolean covers(RestoreGoal other) {
        return request.applications().equals(other.request.applications())
                && (files.isPresent() || other.files.isEmpty())
                && (secrets.isPresent() || other.secrets.isEmpty())
                && keys.size() >= other.keys.size();
    }
}

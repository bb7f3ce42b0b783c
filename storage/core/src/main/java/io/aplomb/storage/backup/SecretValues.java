package io.aplomb.storage.backup;

import java.util.List;
import java.util.Map;

/**
 * The values of some secrets in a backup of the cluster. Immutable.
 *
 * @param startedAtMs when that backup began
 * @param used the values that the applications had, by name
 * @param stored the values that had been set, which differ from those until their rollout
 * @param storedAtMs the latest time at which one of them had been set
 */
public record SecretValues(
        long startedAtMs, Map<String, String> used, Map<String, String> stored, long storedAtMs) {
    /** The longest time from a rollout to the beginning of the backup that it causes. */
    private static final long DELAY_MS = 60_000;

    /** Copies the maps. */
    public SecretValues {
        used = Map.copyOf(used);
        stored = Map.copyOf(stored);
    }

    /**
     * Returns the backups that {@link #at} needs, oldest first: the last one that began by a time,
     * those that began just after it, and the next one.
     */
    public static List<Backup> candidates(Job job, long timeMs) {
        List<Backup> verified = job.backups().stream().filter(Backup::isVerified).toList();
        int first =
                (int) verified.stream().filter(each -> each.startedAtMs() <= timeMs).count() - 1;
        long near =
                verified.stream().filter(each -> each.startedAtMs() - DELAY_MS <= timeMs).count();
        return first < 0
                ? List.of()
                : verified.subList(first, (int) Math.min(near + 1, verified.size()));
    }

    /**
     * Chooses the values that can read the data of a time.
     *
     * <p>A backup follows a change, so the last one before that time may lack a key with which rows
     * had already been encrypted. A later backup is therefore preferred if its values had all been
     * set by then. Their rollout may have begun a moment later, which does no harm, because new
     * values must be able to read the data that their rollout meets.
     *
     * @param candidates the values in the {@link #candidates}
     */
    public static SecretValues at(List<SecretValues> candidates, long timeMs) {
        SecretValues chosen = candidates.getFirst();
        for (SecretValues later : candidates.subList(1, candidates.size())) {
            boolean isNear = later.startedAtMs - DELAY_MS <= timeMs;
            if (later.storedAtMs <= timeMs && (isNear || !later.stored.equals(chosen.stored))) {
                chosen = later;
            }
        }
        return chosen;
    }

    @Override
    public String toString() {
        return "SecretValues" + used.keySet();
    }
}

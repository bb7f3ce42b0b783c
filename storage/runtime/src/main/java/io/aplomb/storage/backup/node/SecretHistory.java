package io.aplomb.storage.backup.node;

import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.SecretValues;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values that the applications' secrets had, according to the backups of a cluster. */
public record SecretHistory(NodeContext local, Job job) {
    /** Returns those of some secrets that had other values at a moment, with these values. */
    public Map<String, String> differences(Moment moment, List<String> names)
            throws IOException, InterruptedException {
        Map<String, String> differing = new TreeMap<>();
        for (Map.Entry<String, String> then : read(moment, names).used().entrySet()) {
            if (!local.node().state().secrets().containsKey(then.getKey())
                    || !local.secrets().value(then.getKey()).equals(then.getValue())) {
                differing.put(then.getKey(), then.getValue());
            }
        }
        return differing;
    }

    /**
     * Stores those secrets of a backup that this cluster lacks.
     *
     * @param timeMs the time whose data the applications must be able to read; 0 for the latest
     */
    public void addMissing(String backup, long timeMs) throws IOException, InterruptedException {
        ClusterArchive archive;
        try (Restic restic = open()) {
            archive = ClusterArchive.parse(restic.readText(backup));
        }
        List<String> names = archive.applicationSecrets();
        SecretValues values =
                timeMs == 0 ? archive.values(names, 0) : read(Moment.at(job.name(), timeMs), names);
        List<String> _ = archive.withValuesInUse(values.used()).addSecrets(local);
    }

    private Restic open() throws IOException, InterruptedException {
        Destination destination =
                local.store().catalog().destination(job.settings().destination()).orElseThrow();
        return local.open(Repository.of(destination, local.secrets()));
    }

    private SecretValues read(Moment moment, List<String> names)
            throws IOException, InterruptedException {
        long timeMs = moment.timeMs() == 0 ? Long.MAX_VALUE : moment.timeMs();
        List<Backup> backups =
                moment.backup().isEmpty()
                        ? SecretValues.candidates(job, timeMs)
                        : job.find(moment.backup()).stream().toList();
        if (backups.isEmpty()) {
            throw new IOException(
                    "no backup has the secrets of " + JobReport.time(moment.timeMs()));
        }
        List<SecretValues> values = new ArrayList<>();
        try (Restic restic = open()) {
            for (Backup backup : backups) {
                values.add(
                        ClusterArchive.parse(restic.readText(backup.snapshot()))
                                .values(names, backup.startedAtMs()));
            }
        }
        return SecretValues.at(values, timeMs);
    }
}

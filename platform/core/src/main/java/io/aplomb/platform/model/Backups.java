package io.aplomb.platform.model;

import java.util.Optional;

/**
 * The backups of the database, the shared files and the cluster's state.
 *
 * @param location the destination, as {@code aplomb backup add-destination} takes it
 * @param credentials the secret with which the destination is opened
 * @param every the interval, such as {@code 6h}
 * @param filesEvery the interval for the shared files
 * @param keep the number of newest backups to keep
 * @param bandwidthKib the KiB per second to which each job is limited; 0 for no limit
 */
public record Backups(
        String location,
        Optional<String> credentials,
        String every,
        String filesEvery,
        int keep,
        int bandwidthKib) {
    /** Returns the same schedule, with the repository of a lab. */
    Backups inLab() {
        return new Backups(
                LabPart.REPOSITORY, Optional.empty(), every, filesEvery, keep, bandwidthKib);
    }
}

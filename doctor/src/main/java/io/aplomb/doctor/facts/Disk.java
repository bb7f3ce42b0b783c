package io.aplomb.doctor.facts;

/**
 * A file system that something needs.
 *
 * @param path of the folder that is needed
 * @param writeMs how long a small write takes to be on the disk, the median of some; -1 where it
 *     was not tried
 */
public record Disk(String path, long sizeBytes, long freeBytes, boolean readOnly, double writeMs) {}

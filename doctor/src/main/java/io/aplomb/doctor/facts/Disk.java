package io.aplomb.doctor.facts;

/**
 * The file system of a directory that Aplomb needs.
 *
 * @param path the directory
 * @param writeMs the median time for a small synchronous write; -1 if not measured
 */
public record Disk(String path, long sizeBytes, long freeBytes, boolean readOnly, double writeMs) {}

package io.aplomb.doctor.facts;

/**
 * The memory of a machine.
 *
 * @param availableBytes memory available without swapping
 */
public record MemoryInfo(long sizeBytes, long availableBytes) {}

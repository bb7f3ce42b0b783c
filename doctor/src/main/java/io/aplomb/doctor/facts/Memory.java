package io.aplomb.doctor.facts;

/**
 * Memory of a machine.
 *
 * @param availableBytes that programs may have without swapping
 */
public record Memory(long sizeBytes, long availableBytes) {}

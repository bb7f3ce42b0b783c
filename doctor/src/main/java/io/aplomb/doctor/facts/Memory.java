package io.aplomb.doctor.facts;

/** The memory of a machine. @param availableBytes memory available without swapping */
public record Memory(long sizeBytes, long availableBytes) {}

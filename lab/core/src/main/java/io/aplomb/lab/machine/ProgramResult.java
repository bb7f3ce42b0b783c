package io.aplomb.lab.machine;

/**
 * Result of running a program to completion.
 *
 * @param exitCode -1 if it was killed after a timeout
 * @param output standard output and standard error, interleaved
 */
public record ProgramResult(int exitCode, String output) {}

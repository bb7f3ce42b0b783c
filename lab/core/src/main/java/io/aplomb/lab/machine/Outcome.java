package io.aplomb.lab.machine;

/**
 * How a program that was run to its end did.
 *
 * @param exitCode -1 when it took too long and was ended
 * @param output and errors, in the order of their coming
 */
public record Outcome(int exitCode, String output) {}

package io.aplomb.cluster.cli.status;

/**
 * What starts with this machine.
 *
 * @param daemon the daemon itself
 * @param node its node besides
 */
public record Starts(boolean daemon, boolean node) {}

package io.aplomb.cluster.cli.status;

/**
 * Which components start when this machine boots.
 *
 * @param daemon whether the daemon starts
 * @param node whether the node starts with the daemon
 */
public record BootSettings(boolean daemon, boolean node) {}

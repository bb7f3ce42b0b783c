package io.aplomb.cluster.cli.status;

/**
 * Which components start when this machine boots.
 *
 * @param daemon whether the daemon starts
 * @param node whether its node starts too
 */
public record BootSettings(boolean daemon, boolean node) {}

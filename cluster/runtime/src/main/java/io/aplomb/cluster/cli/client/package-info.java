/**
 * Client side of the cluster commands: access to the user's files and terminal, and the connection
 * to the daemon.
 */
@NullMarked
package io.aplomb.cluster.cli.client;

import org.jspecify.annotations.NullMarked;

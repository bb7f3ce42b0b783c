/**
 * Server health logic without I/O or clock access. Its inputs are check results, commands and the
 * time; its outputs are states, log lines and actions. The owner serializes the calls for each
 * server.
 */
@NullMarked
package io.aplomb.balancer.upstream.health;

import org.jspecify.annotations.NullMarked;

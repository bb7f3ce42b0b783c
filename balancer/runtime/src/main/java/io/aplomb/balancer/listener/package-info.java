/**
 * Code shared by all client sessions: connection setup, the configuration context and the engine's
 * services.
 */
@NullMarked
package io.aplomb.balancer.listener;

import org.jspecify.annotations.NullMarked;

/**
 * Pure state machines that decide which real servers receive connections, based on checks, weights,
 * quorum and the sorry server.
 */
@NullMarked
package io.aplomb.vip.lvs.pool;

import org.jspecify.annotations.NullMarked;

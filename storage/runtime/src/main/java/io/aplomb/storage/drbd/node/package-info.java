/**
 * A node's part in DRBD volumes: its reports, the answers to the fence handler, and the resource
 * agent.
 */
@NullMarked
package io.aplomb.storage.drbd.node;

import org.jspecify.annotations.NullMarked;

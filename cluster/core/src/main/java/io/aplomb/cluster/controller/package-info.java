/**
 * The cluster controller, free of I/O: the replicated state, the commands that change it, the
 * messages between nodes, and each node's state machine from inputs to effects.
 */
@NullMarked
package io.aplomb.cluster.controller;

import org.jspecify.annotations.NullMarked;

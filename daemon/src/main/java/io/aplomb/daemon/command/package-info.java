/** The commands that act on machines: setup, membership, start and stop, keys and secrets. */
@NullMarked
package io.aplomb.daemon.command;

import org.jspecify.annotations.NullMarked;

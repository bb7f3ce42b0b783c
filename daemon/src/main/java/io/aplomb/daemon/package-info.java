/** The cluster daemon of a machine, which runs the node and serves the admin socket. */
@NullMarked
package io.aplomb.daemon;

import org.jspecify.annotations.NullMarked;

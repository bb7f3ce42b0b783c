/** The part of the platform commands that runs in the daemon of each machine, and its client. */
@NullMarked
package io.aplomb.platform.node;

import org.jspecify.annotations.NullMarked;

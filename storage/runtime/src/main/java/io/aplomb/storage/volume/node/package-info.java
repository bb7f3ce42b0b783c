/** The part of volumes that runs in each daemon: the supervision of bricks, and the agents. */
@NullMarked
package io.aplomb.storage.volume.node;

import org.jspecify.annotations.NullMarked;

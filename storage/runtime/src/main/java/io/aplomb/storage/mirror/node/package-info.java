/** The part of the daemon that keeps this node's directories of mirrors up to date. */
@NullMarked
package io.aplomb.storage.mirror.node;

import org.jspecify.annotations.NullMarked;

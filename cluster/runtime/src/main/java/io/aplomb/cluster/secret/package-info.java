/** Replaces references to secrets by their values, at the last moment before they are used. */
@NullMarked
package io.aplomb.cluster.secret;

import org.jspecify.annotations.NullMarked;

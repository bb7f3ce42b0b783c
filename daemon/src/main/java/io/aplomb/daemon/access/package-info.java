/** The cluster's tokens and ssh keys, and their copies on each machine. */
@NullMarked
package io.aplomb.daemon.access;

import org.jspecify.annotations.NullMarked;

/** The interface through which a capability runs in the daemon, and the list of capabilities. */
@NullMarked
package io.aplomb.daemon.capability;

import org.jspecify.annotations.NullMarked;

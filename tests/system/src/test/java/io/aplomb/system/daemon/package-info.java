/** Tests of the daemon and the data planes that it supervises. */
@NullMarked
package io.aplomb.system.daemon;

import org.jspecify.annotations.NullMarked;

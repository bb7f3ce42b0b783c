/** The conversion of a Compose file into an application, by the Compose specification. */
@NullMarked
package io.aplomb.platform.init.compose;

import org.jspecify.annotations.NullMarked;

/** The state of a command that runs on one machine after the other. */
@NullMarked
package io.aplomb.platform.maintenance;

import org.jspecify.annotations.NullMarked;

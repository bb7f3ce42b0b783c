/** What the console knows of the platform and does to it, and the command that starts it. */
@NullMarked
package io.aplomb.daemon.console;

import org.jspecify.annotations.NullMarked;

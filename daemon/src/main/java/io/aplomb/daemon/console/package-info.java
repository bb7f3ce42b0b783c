/** Connects the web console to the platform, and provides the command that starts it. */
@NullMarked
package io.aplomb.daemon.console;

import org.jspecify.annotations.NullMarked;

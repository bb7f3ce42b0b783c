/** Parsers for the status that the kernel and other programs report about hardware. */
@NullMarked
package io.aplomb.monitoring.hardware;

import org.jspecify.annotations.NullMarked;

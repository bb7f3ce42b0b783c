/** Simulated machine on this host, for tests that need their own addresses, files and processes. */
@NullMarked
package io.aplomb.system.machine;

import org.jspecify.annotations.NullMarked;

/**
 * Operating system integration for server processes: signals, pid files, privileges, running in the
 * background and running other programs.
 */
@NullMarked
package io.aplomb.host.process;

import org.jspecify.annotations.NullMarked;

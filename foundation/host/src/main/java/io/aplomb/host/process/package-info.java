/**
 * Operating system integration for server processes: signals, pid files, privileges and running in
 * the background.
 */
@NullMarked
package io.aplomb.host.process;

import org.jspecify.annotations.NullMarked;

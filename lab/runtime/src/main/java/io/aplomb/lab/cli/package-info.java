/** {@code aplomb lab}: several machines on one, each lab kept by a process in the background. */
@NullMarked
package io.aplomb.lab.cli;

import org.jspecify.annotations.NullMarked;

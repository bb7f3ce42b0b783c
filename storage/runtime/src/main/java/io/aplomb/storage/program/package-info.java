/** Runs the programs of the storage engines. */
@NullMarked
package io.aplomb.storage.program;

import org.jspecify.annotations.NullMarked;

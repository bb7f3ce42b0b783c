/** Atomic and durable file operations. */
@NullMarked
package io.aplomb.host.file;

import org.jspecify.annotations.NullMarked;

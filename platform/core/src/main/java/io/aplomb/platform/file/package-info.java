/** The language of platform files: its grammar, its reader and its JSON Schema. */
@NullMarked
package io.aplomb.platform.file;

import org.jspecify.annotations.NullMarked;

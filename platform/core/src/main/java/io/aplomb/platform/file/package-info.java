/** The language of platform files: its grammar, its reader, its JSON Schema and its templates. */
@NullMarked
package io.aplomb.platform.file;

import org.jspecify.annotations.NullMarked;

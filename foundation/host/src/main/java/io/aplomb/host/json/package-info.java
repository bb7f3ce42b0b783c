/** Minimal JSON output. */
@NullMarked
package io.aplomb.host.json;

import org.jspecify.annotations.NullMarked;

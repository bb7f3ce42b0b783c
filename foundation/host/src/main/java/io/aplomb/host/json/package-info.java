/** JSON as it is written. */
@NullMarked
package io.aplomb.host.json;

import org.jspecify.annotations.NullMarked;

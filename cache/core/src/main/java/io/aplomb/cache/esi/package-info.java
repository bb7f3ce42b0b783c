/** Edge Side Includes: the subset of the ESI 1.0 language that Varnish implements. */
@NullMarked
package io.aplomb.cache.esi;

import org.jspecify.annotations.NullMarked;

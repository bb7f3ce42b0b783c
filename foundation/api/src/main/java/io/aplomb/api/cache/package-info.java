/** Invalidations and objects, which the caches of a cluster exchange through the daemons. */
@NullMarked
package io.aplomb.api.cache;

import org.jspecify.annotations.NullMarked;

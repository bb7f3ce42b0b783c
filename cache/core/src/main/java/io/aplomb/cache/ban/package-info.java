/** Bans: conditions that invalidate the matching objects of a cache. */
@NullMarked
package io.aplomb.cache.ban;

import org.jspecify.annotations.NullMarked;

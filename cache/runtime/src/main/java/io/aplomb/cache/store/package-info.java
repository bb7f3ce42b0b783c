/** The object store: bodies outside the heap, the index, fetches in progress, and invalidation. */
@NullMarked
package io.aplomb.cache.store;

import org.jspecify.annotations.NullMarked;

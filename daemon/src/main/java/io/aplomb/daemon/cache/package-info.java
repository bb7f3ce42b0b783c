/** Replication of purges, bans and hot objects between the caches of a cluster. */
@NullMarked
package io.aplomb.daemon.cache;

import org.jspecify.annotations.NullMarked;

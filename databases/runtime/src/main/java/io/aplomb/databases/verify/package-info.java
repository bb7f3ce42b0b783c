/** The comparison of the servers of a replica set, for every engine: {@code aplomb db verify}. */
@NullMarked
package io.aplomb.databases.verify;

import org.jspecify.annotations.NullMarked;

/**
 * The replacement for one class of Apache Ratis; see {@link io.aplomb.cluster.store.ratis}. It
 * precedes the original on Maven's class paths, and {@code app/pom.xml} omits the original from the
 * jar.
 */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;

/** Tests of clusters of real daemons. */
@NullMarked
package io.aplomb.system.cluster;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.aplomb.cluster.lease;

import org.jspecify.annotations.NullMarked;

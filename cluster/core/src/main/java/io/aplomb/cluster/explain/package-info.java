/** Human-readable explanations of resource placement, and of the changes that would alter it. */
@NullMarked
package io.aplomb.cluster.explain;

import org.jspecify.annotations.NullMarked;

/** The observation of a cluster, and the execution of plans on it. */
@NullMarked
package io.aplomb.platform.apply;

import org.jspecify.annotations.NullMarked;

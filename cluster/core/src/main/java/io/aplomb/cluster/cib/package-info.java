/**
 * The cluster information base as XML, in the forms Pacemaker 1.1 to 2.1 writes: text to {@link
 * io.aplomb.cluster.model.Element} and back.
 */
@NullMarked
package io.aplomb.cluster.cib;

import org.jspecify.annotations.NullMarked;

/**
 * Several machines on one, in which whole clusters run, and witnesses from outside of what the
 * clusters promise.
 */
@NullMarked
package io.aplomb.system.cluster;

import org.jspecify.annotations.NullMarked;

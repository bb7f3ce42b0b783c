/**
 * Rules, name-value sets and the scalar values of a CIB (scores, intervals, ISO 8601 times), with
 * the semantics of Pacemaker 2.1.5. Pure: the time is an input.
 */
@NullMarked
package io.aplomb.cluster.rules;

import org.jspecify.annotations.NullMarked;

/**
 * Monitored services, after Mon (mon(8)): when each is asked, what its answers mean, who is told,
 * and how available it was. Pure: time and results come in, effects go out.
 */
@NullMarked
package io.aplomb.monitoring;

import org.jspecify.annotations.NullMarked;

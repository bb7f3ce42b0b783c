/**
 * The demonstration: a small platform on loopback addresses, failures made on purpose, and the
 * story of each told with measured times.
 *
 * <p>A {@link io.aplomb.lab.udpdemo.Platform} says what runs where, a {@link
 * io.aplomb.lab.udpdemo.Scenario} is a list of acts, a {@link io.aplomb.lab.udpdemo.Traffic}
 * measures what clients see meanwhile. Later capabilities add machines to the platform and acts to
 * the scenario.
 */
@NullMarked
package io.aplomb.lab.udpdemo;

import org.jspecify.annotations.NullMarked;

/**
 * What happened to the service: processes write events down, and a command tells what they cost.
 */
@NullMarked
package io.aplomb.monitoring.timeline;

import org.jspecify.annotations.NullMarked;

/**
 * Runtime for service monitoring: runs monitors and alerts and stores the measurements. {@link
 * io.aplomb.monitoring.watch.Monitoring} makes the decisions.
 */
@NullMarked
package io.aplomb.monitoring.node;

import org.jspecify.annotations.NullMarked;

/**
 * Monitored services on this machine: runs monitors and alerts, keeps what was measured. What is to
 * be done is decided in {@link io.aplomb.monitoring.watch.Monitoring}.
 */
@NullMarked
package io.aplomb.monitoring.node;

import org.jspecify.annotations.NullMarked;

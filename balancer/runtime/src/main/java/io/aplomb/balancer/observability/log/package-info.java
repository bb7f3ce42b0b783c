/**
 * Delivery of log lines to syslog servers, files and terminals without blocking an event loop. Each
 * destination has a bounded queue and a thread; lines that do not fit are dropped and counted.
 */
@NullMarked
package io.aplomb.balancer.observability.log;

import org.jspecify.annotations.NullMarked;

/**
 * Status snapshots of the virtual IPs, and formatters for text, JSON, Prometheus and keepalived's
 * dump files.
 */
@NullMarked
package io.aplomb.vip.report;

import org.jspecify.annotations.NullMarked;

/** Runtime changes without a reload: dynamic servers and backends, and saved server states. */
@NullMarked
package io.aplomb.balancer.admin.dynamic;

import org.jspecify.annotations.NullMarked;

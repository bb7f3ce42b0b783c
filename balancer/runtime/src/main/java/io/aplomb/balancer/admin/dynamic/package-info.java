/** Changes to what runs without a reload: servers and backends that come and go, saved states. */
@NullMarked
package io.aplomb.balancer.admin.dynamic;

import org.jspecify.annotations.NullMarked;

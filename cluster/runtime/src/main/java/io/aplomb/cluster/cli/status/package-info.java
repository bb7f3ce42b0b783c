/** Cluster status in the formats of Pacemaker's crm_mon and pcs, and as a live view. */
@NullMarked
package io.aplomb.cluster.cli.status;

import org.jspecify.annotations.NullMarked;

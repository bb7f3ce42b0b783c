/**
 * TLS links between the daemons of a cluster, which carry their messages. See
 * docs/internals/cluster-links.md.
 */
@NullMarked
package io.aplomb.cluster.link;

import org.jspecify.annotations.NullMarked;

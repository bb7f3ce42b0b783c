/**
 * Links between cluster nodes, which provide failure detection and messaging. {@link
 * io.aplomb.cluster.link.PeerWatch} makes the decisions, and the other classes feed it events. See
 * docs/internals/cluster-links.md.
 */
@NullMarked
package io.aplomb.cluster.link;

import org.jspecify.annotations.NullMarked;

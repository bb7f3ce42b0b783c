/**
 * Protocol with which a machine joins a cluster and accepts requests before it is a member. A
 * one-time token authenticates two machines to each other; afterwards they recognize each other by
 * certificate. See docs/internals/cluster-security.md.
 */
@NullMarked
package io.aplomb.cluster.join;

import org.jspecify.annotations.NullMarked;

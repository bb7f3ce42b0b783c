/**
 * Cluster identities: a private certificate authority per cluster, a key and certificate per node,
 * and TLS that trusts only those. See docs/internals/cluster-security.md.
 */
@NullMarked
package io.aplomb.cluster.pki;

import org.jspecify.annotations.NullMarked;

/** Sharing of ACME certificates and challenges between the balancers of a cluster. */
@NullMarked
package io.aplomb.daemon.acme;

import org.jspecify.annotations.NullMarked;

/**
 * The threads and services with which a node takes part in a pair of sites, or arbitrates for one.
 */
@NullMarked
package io.aplomb.sites.node;

import org.jspecify.annotations.NullMarked;

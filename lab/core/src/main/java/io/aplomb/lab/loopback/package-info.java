/**
 * Fallback for hosts without network namespaces: maps each address of the topology to a loopback
 * address and rewrites configurations to match.
 */
@NullMarked
package io.aplomb.lab.loopback;

import org.jspecify.annotations.NullMarked;

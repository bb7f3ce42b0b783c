/**
 * The decisions of failover: the transitions of a replica set, the election, and the steps of each
 * node. docs/internals/databases.md gives the safety argument.
 */
@NullMarked
package io.aplomb.databases.failover;

import org.jspecify.annotations.NullMarked;

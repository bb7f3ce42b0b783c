/**
 * Simulated machines on one host for running whole clusters, and external observers that check the
 * clusters' guarantees.
 */
@NullMarked
package io.aplomb.system.cluster.lab;

import org.jspecify.annotations.NullMarked;

/**
 * Versioned configuration files, and the state machine that rolls a change out to one machine at a
 * time. A cluster keeps this state in its replicated store, and a single machine in a file.
 */
@NullMarked
package io.aplomb.cluster.document;

import org.jspecify.annotations.NullMarked;

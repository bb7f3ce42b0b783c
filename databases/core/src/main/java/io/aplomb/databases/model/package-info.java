/** The committed state of a set of replicated database servers. */
@NullMarked
package io.aplomb.databases.model;

import org.jspecify.annotations.NullMarked;

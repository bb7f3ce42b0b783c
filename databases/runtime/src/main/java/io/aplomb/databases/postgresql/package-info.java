/** The engine for PostgreSQL 13 and later, with streaming replication. */
@NullMarked
package io.aplomb.databases.postgresql;

import org.jspecify.annotations.NullMarked;

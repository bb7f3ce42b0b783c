/**
 * PostgreSQL sessions that survive a change of the primary. The design is in
 * docs/internals/database-sessions.md.
 */
@NullMarked
package io.aplomb.databases.session;

import org.jspecify.annotations.NullMarked;

/** The committed state of backups, and the decisions about schedules, retention and locks. */
@NullMarked
package io.aplomb.storage.backup;

import org.jspecify.annotations.NullMarked;

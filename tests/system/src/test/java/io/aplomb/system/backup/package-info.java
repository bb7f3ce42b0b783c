/** Tests of backups and restores. */
@NullMarked
package io.aplomb.system.backup;

import org.jspecify.annotations.NullMarked;

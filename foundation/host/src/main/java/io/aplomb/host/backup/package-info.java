/** The interfaces through which backups reach the databases, whose modules they cannot import. */
@NullMarked
package io.aplomb.host.backup;

import org.jspecify.annotations.NullMarked;

/** The part of the daemon that makes, verifies, restores and removes backups. */
@NullMarked
package io.aplomb.storage.backup.node;

import org.jspecify.annotations.NullMarked;

/** The program restic, which stores and encrypts the backups. */
@NullMarked
package io.aplomb.storage.restic;

import org.jspecify.annotations.NullMarked;

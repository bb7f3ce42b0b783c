package io.aplomb.storage.backup.node;

import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.restic.Restic;

/** A stored copy of a source, with the texts of its {@link Backup.Details}. Immutable. */
record StoredCopy(Restic.Stored stored, String supplement, String position, String fingerprint) {}

package io.aplomb.api.platform;

/**
 * A command of a platform that the console has a machine run. Immutable.
 *
 * @param subject the name of the machine, the application or the backup job
 * @param release the number of the release for {@link Kind#ROLLBACK}, and otherwise 0
 */
public record PlatformCommand(Kind kind, String subject, int release) {

    /** The commands. */
    public enum Kind {
        /** {@code aplomb maintain --begin}. */
        BEGIN_MAINTENANCE,
        /** {@code aplomb maintain --end}. */
        END_MAINTENANCE,
        /** {@code aplomb app restart}. */
        RESTART,
        /** {@code aplomb app rollback}. */
        ROLLBACK,
        /** {@code aplomb app maintenance on}. */
        SHOW_PAGE,
        /** {@code aplomb app maintenance off}. */
        HIDE_PAGE,
        /** {@code aplomb backup run}. */
        BACKUP
    }
}

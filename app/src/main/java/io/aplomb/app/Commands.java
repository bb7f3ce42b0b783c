package io.aplomb.app;

import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.databases.cli.DatabaseTool;
import io.aplomb.sites.cli.SiteTool;
import io.aplomb.storage.backup.cli.BackupTool;
import io.aplomb.storage.mirror.cli.MirrorTool;
import io.aplomb.storage.volume.cli.VolumeTool;

/** The native commands of the program. */
final class Commands {
    private Commands() {}

    /** Returns a command of the table, with its settings. */
    static Command syntax(String name) {
        return switch (name) {
            case "db" -> DatabaseTool.syntax();
            case "volume" -> VolumeTool.syntax();
            case "mirror" -> MirrorTool.syntax();
            case "backup" -> BackupTool.syntax();
            case "site" -> SiteTool.syntax();
            default -> CommandTable.get(name);
        };
    }
}

package io.aplomb.storage.backup.cli;

import io.aplomb.storage.backup.JobOption;
import java.io.PrintStream;
import java.util.List;

/** The usage message of {@code aplomb backup}. */
public final class BackupUsage {
    private static final String COMMANDS =
            """
            Usage: aplomb backup COMMAND ... [--json]
              destination NAME LOCATION [--credentials SECRET] [--known-hosts FILE]
                                            create a repository in /DIRECTORY, sftp:USER@HOST[:PORT]:/DIRECTORY or s3:URL
              export-key DESTINATION        print what is needed to restore without this cluster
              import-key FILE [--location LOCATION]
                                            read the backups of another cluster
              schedule JOB [SOURCE] [--to DESTINATION] [OPTION...]
                                            back up cluster, db:SET, volume:NAME or NODE[,NODE...]:DIRECTORY regularly
              create JOB                    make and verify a backup now
              status [JOB] [--metrics]      show the last verified backup, the work in progress and any problem
              list [JOB]                    list the backups
              verify JOB [BACKUP]           repeat a trial restore
              restore JOB [BACKUP] [--time TIME] --into NODE:DIRECTORY
                                            restore into a new directory
              restore JOB [BACKUP] [--time TIME] --overwrite SOURCE [--nodes A,B...]
                                            restore over the source
              cancel JOB                    end the work in progress
              remove JOB, remove-destination NAME
                                            forget it; nothing is deleted from the repository
            Options of schedule:""";

    private BackupUsage() {}

    /** Prints the message if the arguments ask for it, and returns whether they do. */
    public static boolean print(List<String> arguments, PrintStream out) {
        boolean asked = arguments.isEmpty() || arguments.contains("--help");
        if (asked) {
            COMMANDS.lines().forEach(out::println);
            for (JobOption option : JobOption.values()) {
                String usual =
                        option.defaultValue().isEmpty() ? "" : " (" + option.defaultValue() + ")";
                out.printf("  %-29s %s%s%n", "--" + option.label(), option.description(), usual);
            }
        }
        return asked;
    }
}

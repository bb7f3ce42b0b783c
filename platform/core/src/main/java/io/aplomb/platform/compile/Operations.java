package io.aplomb.platform.compile;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands for a platform's database, shared files, backups and second site. */
public record Operations(Platform platform) {
    /** The key of the operation that creates the database. */
    public static final String DATABASE = "database";

    /** The key of the operation that creates the volume. */
    public static final String VOLUME = "volume";

    private static final String BACKUP_JOB = "backup-job:";
    private static final String BACKUP_SCHEDULE = "backup-schedule:";
    private static final String SITE_RESOURCE = "site-resource:";
    private static final String MIRROR = "documents";
    private static final String IN_USE = "is in use";
    private static final String ADDED = "has been added already";
    private static final String EXISTS = "exists";

    /** Returns the command that undoes the operation with a key, if that loses no data. */
    public static Optional<List<String>> removal(String key) {
        String name = key.substring(key.indexOf(':') + 1);
        if (key.startsWith(BACKUP_JOB)) {
            return Optional.of(List.of("backup", "remove", name));
        }
        return key.startsWith(SITE_RESOURCE)
                ? Optional.of(List.of("site", "remove", "resource", name))
                : Optional.empty();
    }

    /**
     * Returns the operation that undoes a {@link #removal}.
     *
     * @param journal the entries before the removal, in which the key's operation is done
     */
    public static Operation restoration(String key, Map<String, String> journal) {
        String name = key.substring(key.indexOf(':') + 1);
        if (key.startsWith(SITE_RESOURCE)) {
            return siteResource(name);
        }
        String schedule = journal.getOrDefault(BACKUP_SCHEDULE + name, "");
        return newJob(
                name,
                journal.getOrDefault(key, ""),
                schedule.contains(" --") ? schedule.substring(schedule.indexOf(" --")) : "");
    }

    /** Returns whether the operation with a key creates a backup job. */
    public static boolean isBackupJob(String key) {
        return key.startsWith(BACKUP_JOB);
    }

    /** Returns the operation that creates the replica set, or at the recovery site its copy. */
    public Optional<Operation> database() {
        return platform.database().map(this::database);
    }

    private Operation database(Database database) {
        String nodes = String.join(",", database.on());
        String directory =
                database.dataDirectory().map(path -> " --data-directory " + path).orElse("");
        String settings =
                "--engine %s --port %d --database %s --password-secret %s%s"
                        .formatted(
                                database.engine().label(),
                                database.port(),
                                database.name(),
                                database.secret(),
                                directory);
        boolean copy = platform.isRecoverySite();
        String command =
                copy
                        ? "site add database %s --nodes %s%s"
                                .formatted(Database.SET, nodes, directory)
                        : "db setup %s --nodes %s %s".formatted(Database.SET, nodes, settings);
        return new Operation(
                DATABASE,
                settings,
                "%s the database on %s"
                        .formatted(copy ? "copy" : "set up", String.join(", ", database.on())),
                List.of(Script.split(command)),
                copy ? ADDED : IN_USE,
                true);
    }

    /** Returns the operations that create the applications' own databases. */
    public List<Operation> otherDatabases() {
        return platform.otherDatabases().stream().map(this::otherDatabase).toList();
    }

    private Operation otherDatabase(String name) {
        String secret = platform.database().orElseThrow().secret(name);
        return Operation.repeatable(
                DATABASE + ":" + name,
                "create the database %s and its owner".formatted(name),
                List.of("db", "create", Database.SET, name, "--password-secret", secret));
    }

    /** Returns the operation that sets the database's options, and the defaults of the others. */
    public Optional<Operation> databaseOptions(boolean everSet) {
        return platform.database()
                .filter(database -> everSet || !database.options().isEmpty())
                .map(Operations::databaseOptions);
    }

    private static Operation databaseOptions(Database database) {
        List<String> command = new ArrayList<>(List.of("db", "set", Database.SET));
        for (Option option : Option.values()) {
            if (option.isChangeable() && option.appliesTo(database.engine())) {
                command.add(
                        option.label()
                                + "="
                                + database.options()
                                        .getOrDefault(option.label(), option.defaultValue()));
            }
        }
        return Operation.repeatable(
                DATABASE + "-options", "set the options of the database", command);
    }

    /** Returns the operation that creates the volume and its mounts. */
    public Optional<Operation> volume() {
        return platform.files().filter(SharedFiles::isVolume).map(this::volume);
    }

    private Operation volume(SharedFiles files) {
        String settings =
                "--nodes %s --disk %s --mount %s"
                        .formatted(String.join(",", files.on()), files.disk(), files.mount());
        String command =
                "volume create %s %s --on %s%s"
                        .formatted(
                                SharedFiles.VOLUME,
                                settings,
                                String.join(",", platform.applicationMachines()),
                                files.rootDisk() ? " --allow-root-disk" : "");
        return new Operation(
                VOLUME,
                settings,
                "create the shared files on " + String.join(", ", files.on()),
                List.of(Script.split(command)),
                IN_USE,
                true);
    }

    /** Returns the operations that create the destination of the backups, and the jobs. */
    public List<Operation> backups() {
        if (platform.backups().isEmpty()) {
            return List.of();
        }
        Backups backups = platform.backups().get();
        // A destination cannot be changed, so each location has a name of its own.
        String name = "platform-" + HexFormat.of().toHexDigits(backups.location().hashCode());
        String create =
                "backup destination %s %s%s"
                        .formatted(
                                name,
                                backups.location(),
                                backups.credentials()
                                        .map(each -> " --credentials " + each)
                                        .orElse(""));
        List<Operation> operations = new ArrayList<>();
        operations.add(
                new Operation(
                        "backup-destination:" + name,
                        create,
                        "create the backup destination " + backups.location(),
                        List.of(Script.split(create)),
                        "the destination '%s' exists".formatted(name),
                        true));
        platform.database()
                .ifPresent(
                        database ->
                                operations.addAll(
                                        job(
                                                backups,
                                                name,
                                                "database",
                                                "db:" + Database.SET,
                                                archive(database))));
        platform.files()
                .ifPresent(
                        _ ->
                                operations.addAll(
                                        job(
                                                backups,
                                                name,
                                                "files",
                                                "volume:" + SharedFiles.VOLUME,
                                                "")));
        operations.addAll(job(backups, name, "state", "cluster", ""));
        return operations;
    }

    /** A Galera server has no binary log unless its option files ask for one. */
    private static String archive(Database database) {
        return database.engine() == Engine.GALERA ? " --archive-every off" : "";
    }

    private static List<Operation> job(
            Backups backups, String destination, String job, String source, String extra) {
        String options = " --every %s --keep %d".formatted(backups.every(), backups.keep());
        String create =
                "backup schedule %s %s --to %s%s".formatted(job, source, destination, extra);
        return List.of(
                newJob(job, create, options),
                Operation.repeatable(
                        BACKUP_SCHEDULE + job,
                        "back up the %s every %s".formatted(job, backups.every()),
                        Script.split("backup schedule " + job + options)));
    }

    private static Operation newJob(String job, String create, String options) {
        return new Operation(
                BACKUP_JOB + job,
                create,
                "make the first backup of the " + job,
                List.of(Script.split(create + options)),
                "the job '%s' exists".formatted(job),
                false);
    }

    /**
     * Returns the operations that make the data and the secrets follow the ticket, other than the
     * recovery site's {@link #database}.
     */
    public List<Operation> siteData(Collection<String> secrets) {
        List<Operation> operations = new ArrayList<>();
        if (platform.database().isPresent() && !platform.isRecoverySite()) {
            operations.add(siteItem("database", Database.SET, ""));
        }
        platform.files().ifPresent(files -> operations.addAll(siteDirectory(files)));
        secrets.forEach(name -> operations.add(siteItem("secret", name, "")));
        return operations;
    }

    private List<Operation> siteDirectory(SharedFiles files) {
        String where =
                " %s:%s".formatted(String.join(",", platform.applicationMachines()), files.mount());
        Operation item = siteItem("directory", MIRROR, where);
        List<String> order =
                Script.split(
                        "constraint order %s-clone then %s-clone"
                                .formatted(SharedFiles.VOLUME, MIRROR));
        return files.isVolume()
                ? List.of(
                        item,
                        new Operation(
                                "site-order",
                                "done",
                                "copy the files only while they are mounted",
                                List.of(order),
                                EXISTS,
                                true))
                : List.of(item);
    }

    private static Operation siteItem(String kind, String name, String operand) {
        return new Operation(
                "site-%s:%s".formatted(kind, name),
                "added",
                "share the %s '%s' with the other site".formatted(kind, name),
                List.of(Script.split("site add %s %s%s".formatted(kind, name, operand))),
                ADDED,
                true);
    }

    /**
     * Returns the operations that run the instances at the active site only, and set its options.
     */
    public List<Operation> siteService(List<Instance> instances) {
        List<Operation> operations = new ArrayList<>();
        instances.forEach(each -> operations.add(siteResource(each.id())));
        List<String> set =
                new ArrayList<>(
                        List.of("site", "set", "entry-address=" + platform.entry().address()));
        platform.link()
                .orElseThrow()
                .options()
                .forEach((name, value) -> set.add(name + "=" + value));
        operations.add(Operation.repeatable("site-options", "set the options of the site", set));
        return operations;
    }

    private static Operation siteResource(String id) {
        return new Operation(
                SITE_RESOURCE + id,
                "added",
                "run %s only while this site is active".formatted(id),
                List.of(List.of("site", "add", "resource", id), List.of("resource", "enable", id)),
                ADDED,
                false);
    }
}

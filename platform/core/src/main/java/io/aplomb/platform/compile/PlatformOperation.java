package io.aplomb.platform.compile;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.model.Database;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.ItemSpec;
import io.aplomb.sites.model.SiteOption;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.storage.backup.RestoreSpec;
import io.aplomb.storage.volume.ServerChange;
import io.aplomb.storage.volume.VolumeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A change that the journal records, because it cannot be read back or has several parts. Each can
 * be repeated. Immutable.
 */
public sealed interface PlatformOperation {
    /** Returns its name in the journal. An operation replaces an earlier one with the same key. */
    String key();

    /** Returns the change in words, in the imperative. */
    String description();

    /** Returns whether an earlier operation with its key has had the same effect. */
    default boolean repeats(PlatformOperation earlier) {
        return equals(earlier);
    }

    /** Returns whether what it has created cannot get other settings. */
    default boolean isFixed() {
        return this instanceof CreateSet
                || this instanceof CreateVolume
                || this instanceof CreateDestination;
    }

    /** Returns whether it can be undone without a loss of data. */
    default boolean isReversible() {
        return false;
    }

    /** Returns whether its effect ends with the object that another operation creates. */
    default boolean dependsOn(PlatformOperation creation) {
        return false;
    }

    /** An operation on a replica set. */
    sealed interface InSet extends PlatformOperation {
        /** Returns the name of the set. */
        String set();

        /** Returns whether the set is the platform's database, and not a Valkey. */
        default boolean isInDatabase() {
            return set().equals(Database.SET);
        }

        @Override
        default boolean dependsOn(PlatformOperation creation) {
            return creation instanceof CreateSet it
                    && it.set().equals(set())
                    && !(this instanceof CreateSet);
        }

        private static String key(String set, String name) {
            return set.equals(Database.SET) ? name : set + ":" + name;
        }
    }

    /**
     * Creates a replica set.
     *
     * @param copy whether it is the recovery site's copy
     */
    record CreateSet(ReplicaSetSpec spec, boolean copy) implements InSet {
        /** The key of this operation for the platform's database. */
        public static final String KEY = "database";

        @Override
        public String set() {
            return spec.name();
        }

        @Override
        public String key() {
            return InSet.key(set(), KEY);
        }

        @Override
        public String description() {
            return "%s %s on %s"
                    .formatted(
                            copy ? "copy" : "set up",
                            isInDatabase() ? "the database" : set(),
                            String.join(", ", spec.nodes()));
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof CreateSet it
                    && it.spec.engine().equals(spec.engine())
                    && it.spec.options().equals(spec.options());
        }

        /**
         * Returns the item that the recovery site adds. The other options come from the main site.
         */
        public ItemSpec item() {
            Map<String, String> own = new HashMap<>(spec.options());
            own.keySet().retainAll(Set.of(Option.DATA_DIRECTORY.label()));
            return new ItemSpec(new Item(Item.Kind.DATABASE, spec.name()), "", spec.nodes(), own);
        }
    }

    /** Adds a replica to a set. */
    record AddReplica(String set, String node) implements InSet {
        @Override
        public String key() {
            return InSet.key(set, "replica:" + node);
        }

        @Override
        public String description() {
            return "add a replica %son %s".formatted(isInDatabase() ? "" : "of " + set + " ", node);
        }
    }

    /** Removes a server from a set, dead or alive. */
    record RemoveReplica(String set, String node) implements InSet {
        @Override
        public String key() {
            return new AddReplica(set, node).key();
        }

        @Override
        public String description() {
            return "remove the %s on %s"
                    .formatted(isInDatabase() ? "database server" : "server of " + set, node);
        }
    }

    /** Sets the parameters of a set's servers, and resets the former ones. */
    record SetParameters(String set, Map<String, String> parameters) implements InSet {
        @Override
        public String key() {
            return InSet.key(set, "database-settings");
        }

        @Override
        public String description() {
            return isInDatabase()
                    ? "change the settings of the database, and restart its servers in turn if they need that"
                    : "change the settings of " + set;
        }
    }

    /**
     * Gives the bricks of the volume to another machine, or fills those that a machine has lost.
     */
    record ChangeFileServer(ServerChange change) implements PlatformOperation {
        @Override
        public String key() {
            return "file-server:" + change.node();
        }

        @Override
        public boolean dependsOn(PlatformOperation creation) {
            return creation instanceof CreateVolume;
        }

        @Override
        public String description() {
            if (change.isAddition()) {
                return "extend the shared files to " + change.node();
            }
            return change.former().equals(change.node())
                    ? "restore the shared files on " + change.node()
                    : "move the shared files from %s to %s"
                            .formatted(change.former(), change.node());
        }
    }

    /** Removes machines from the cluster, and leaves a {@link RotateKeys} to be done. */
    record RemoveMachines(List<String> names) implements PlatformOperation {
        @Override
        public String key() {
            return "machine-removal";
        }

        @Override
        public String description() {
            return "remove %s from the cluster".formatted(String.join(", ", names));
        }
    }

    /** Replaces the cluster's keys, with which a former machine could still reach the bricks. */
    record RotateKeys() implements PlatformOperation {
        @Override
        public String key() {
            return "key-rotation";
        }

        @Override
        public String description() {
            return "replace the cluster's keys";
        }
    }

    /** Creates an application's own database in the platform's database. */
    record CreateDatabase(String name, String owner, String secret, List<String> extensions)
            implements InSet {
        @Override
        public String set() {
            return Database.SET;
        }

        @Override
        public String key() {
            return "database:" + name;
        }

        @Override
        public String description() {
            return extensions.isEmpty()
                    ? "create the database %s %s"
                            .formatted(name, owner.equals(name) ? "and its owner" : "for " + owner)
                    : "provide the database %s with %s"
                            .formatted(name, String.join(", ", extensions));
        }
    }

    /** Sets options of a replica set. */
    record ConfigureSet(String set, Map<String, String> options) implements InSet {
        /** The key of this operation for the platform's database. */
        public static final String KEY = "database-options";

        @Override
        public String key() {
            return InSet.key(set, KEY);
        }

        @Override
        public String description() {
            return "set the options of " + (isInDatabase() ? "the database" : set);
        }

        /** Returns the operation that gives the same options their defaults. */
        public ConfigureSet withDefaults() {
            Map<String, String> defaults = new LinkedHashMap<>();
            for (Option option : Option.values()) {
                if (options.containsKey(option.label())) {
                    defaults.put(option.label(), option.defaultValue());
                }
            }
            return new ConfigureSet(set, defaults);
        }
    }

    /** Creates the volume and its mounts. */
    record CreateVolume(VolumeSpec spec) implements PlatformOperation {
        /** The key of this operation. */
        public static final String KEY = "volume";

        @Override
        public String key() {
            return KEY;
        }

        @Override
        public String description() {
            return "create the shared files on " + String.join(", ", spec.nodes());
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof CreateVolume it
                    && it.spec.disk().equals(spec.disk())
                    && it.mount().directory().equals(mount().directory());
        }

        /** Returns where the volume is first mounted. */
        public VolumeSpec.Mount mount() {
            return spec.mount().orElseThrow();
        }
    }

    /**
     * Creates a directory if necessary, gives it to an account, and closes it to all others.
     *
     * @param key names the use of the directory
     * @param owners the first of these accounts that exists
     */
    record OwnDirectory(String key, String machine, String path, List<String> owners)
            implements PlatformOperation {
        /** The key for the shared directory, and the prefix for each application's within it. */
        public static final String SHARED_KEY = "files-owner";

        @Override
        public boolean dependsOn(PlatformOperation creation) {
            return creation instanceof CreateVolume && key.startsWith(SHARED_KEY);
        }

        @Override
        public String description() {
            return "give %s:%s to the account %s".formatted(machine, path, owner());
        }

        /** Returns the preferred owner. */
        public String owner() {
            return owners.getFirst();
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof OwnDirectory it
                    && it.path.equals(path)
                    && it.owners.equals(owners);
        }
    }

    /** Creates the first of the shared files, which is empty. */
    record CreateFile(String machine, String path) implements PlatformOperation {
        @Override
        public String key() {
            return "files-first";
        }

        @Override
        public boolean dependsOn(PlatformOperation creation) {
            return creation instanceof CreateVolume;
        }

        @Override
        public String description() {
            return "create the empty file %s:%s".formatted(machine, path);
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof CreateFile it && it.path.equals(path);
        }
    }

    /** Creates the destination of the backups. */
    record CreateDestination(DestinationSpec spec) implements PlatformOperation {
        @Override
        public String key() {
            return "backup-destination:" + spec.name();
        }

        @Override
        public String description() {
            return "create the backup destination " + spec.access().location();
        }
    }

    /**
     * Creates a backup job, and makes its first backup.
     *
     * @param spec the job without the options of its schedule, which may change later
     */
    record CreateJob(JobSpec spec, ScheduleJob schedule) implements PlatformOperation {
        @Override
        public String key() {
            return "backup-job:" + spec.name();
        }

        @Override
        public String description() {
            return "make the first backup of the " + spec.name();
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof CreateJob it && it.spec.equals(spec);
        }

        @Override
        public boolean isReversible() {
            return true;
        }

        /** Returns the job with all its options. */
        public JobSpec scheduled() {
            return spec.with(schedule.options());
        }
    }

    /**
     * Sets the interval of a job, the number of backups that it keeps, and its bandwidth.
     *
     * @param bandwidthKib KiB per second; 0 for no limit
     * @param source the directory with the platform file and its local files, of which the cluster
     *     makes a backup whenever this path changes; empty for the jobs of the data
     * @param certificate the administrator's own certificate file, to back up with it; or empty
     */
    record ScheduleJob(
            String job, String every, int keep, int bandwidthKib, String source, String certificate)
            implements PlatformOperation {
        @Override
        public String key() {
            return "backup-schedule:" + job;
        }

        @Override
        public String description() {
            return source.isEmpty()
                    ? "back up the %s every %s".formatted(job, every)
                    : "back up the %s with the platform file, now and every %s"
                            .formatted(job, every);
        }

        /** Returns these settings as options of the job. */
        public Map<String, String> options() {
            Map<String, String> options = new TreeMap<>();
            options.put(JobOption.EVERY.label(), every);
            options.put(JobOption.KEEP.label(), Integer.toString(keep));
            options.put(
                    JobOption.BANDWIDTH.label(),
                    bandwidthKib == 0 ? "off" : Integer.toString(bandwidthKib));
            if (job.equals(DataOperations.FILES_JOB) || job.equals(DataOperations.STATE_JOB)) {
                // These jobs make a backup after each change, so a number alone covers no period.
                options.put(JobOption.KEEP_WITHIN.label(), "6h");
                options.put(JobOption.KEEP_HOURLY.label(), "48");
            }
            options.put(JobOption.INCLUDE.label(), source);
            options.put(JobOption.INCLUDE_FILE.label(), certificate);
            options.values().removeIf(String::isEmpty);
            return options;
        }
    }

    /**
     * Restores the secrets, the database or the shared files in a rebuild.
     *
     * @param targetMs the time that the administrator has asked for, or 0 for the latest state
     * @param untilMs a time such that every earlier write is restored
     */
    record Restore(RestoreSpec spec, long targetMs, long untilMs) implements PlatformOperation {
        /** Returns the key of the restore from a job. */
        public static String key(String job) {
            return "restore:" + job;
        }

        @Override
        public String key() {
            return key(spec.job());
        }

        @Override
        public String description() {
            return "restore the %s as of %s".formatted(subject(), JobReport.time(untilMs));
        }

        /** Returns the name of what is restored, as users read it. */
        public String subject() {
            return switch (spec.job()) {
                case DataOperations.STATE_JOB -> "secrets";
                case DataOperations.FILES_JOB -> "shared files";
                default -> spec.job();
            };
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof Restore it && it.targetMs == targetMs;
        }
    }

    /**
     * Ends the use of the repository from which a platform has been rebuilt.
     *
     * @param jobs those that continue in it
     */
    record EndRebuild(String destination, List<JobSpec> jobs) implements PlatformOperation {
        /** The key of this operation. */
        public static final String KEY = "rebuild";

        @Override
        public String key() {
            return KEY;
        }

        @Override
        public String description() {
            return jobs.isEmpty()
                    ? "stop using the repository"
                    : "continue the backups, and make a new one of each part";
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof EndRebuild;
        }
    }

    /**
     * Makes an item follow the ticket. A resource is also enabled.
     *
     * @param end this site's copy of a directory; otherwise empty
     */
    record Share(Item item, String end) implements PlatformOperation {
        @Override
        public String key() {
            return "site-%s:%s".formatted(item.kind().label(), item.name());
        }

        @Override
        public String description() {
            return item.kind() == Item.Kind.RESOURCE
                    ? "run %s only while this site is active".formatted(item.name())
                    : "share %s with the other site".formatted(item.description());
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof Share it && it.item.equals(item);
        }

        @Override
        public boolean isReversible() {
            return item.kind() == Item.Kind.RESOURCE;
        }
    }

    /** Orders a mirror after the mounts of the volume. */
    record OrderMirror(String mirror) implements PlatformOperation {
        /** The key of this operation. */
        public static final String KEY = "site-order";

        @Override
        public String key() {
            return KEY;
        }

        @Override
        public String description() {
            return "copy the files only while they are mounted";
        }
    }

    /** Sets options of the site. */
    record ConfigureSite(Map<String, String> options) implements PlatformOperation {
        @Override
        public String key() {
            return "site-options";
        }

        @Override
        public String description() {
            return "set the options of the site";
        }

        /** Returns the defaults of the options that only an earlier operation has. */
        public Map<String, String> resets(ConfigureSite earlier) {
            Map<String, String> defaults = new TreeMap<>();
            for (SiteOption each : SiteOption.values()) {
                if (earlier.options.containsKey(each.label())
                        && !options.containsKey(each.label())) {
                    defaults.put(each.label(), each.defaultValue());
                }
            }
            return defaults;
        }
    }

    /** Runs an application's release command. */
    record RunRelease(String machine, Task task) implements PlatformOperation {
        /** Returns the key of an application's command. */
        public static String key(String application) {
            return "release:" + application;
        }

        @Override
        public String key() {
            return key(task.application());
        }

        @Override
        public String description() {
            return "run the release command of %s on %s".formatted(task.application(), machine);
        }

        @Override
        public boolean repeats(PlatformOperation earlier) {
            return earlier instanceof RunRelease it
                    && Stream.of("command", "directory", "environment")
                            .allMatch(name -> it.task.parameter(name).equals(task.parameter(name)));
        }
    }
}

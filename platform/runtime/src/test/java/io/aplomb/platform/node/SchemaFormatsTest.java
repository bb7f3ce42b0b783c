package io.aplomb.platform.node;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.controller.VersionRange;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.platform.node.ProtoSchemas.Field;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that no schema of any module gains a field or an enum value without a new format. See
 * docs/internals/formats.md.
 */
class SchemaFormatsTest {
    private static final Path RECORD =
            ProjectDirectory.root().resolve("platform/runtime/src/test/released/fields.txt");

    /** The format of a field that an older node may drop without harm. */
    private static final String ANY = "-";

    /** The message of each value in the cluster's store, without the prefix "aplomb.". */
    private static final Map<String, String> MESSAGES =
            Map.ofEntries(
                    entry("AlarmService.TYPE", "platform.alarm.Alarms"),
                    entry("ApplicationService.HISTORY", "platform.History"),
                    entry("CatalogStore.TYPE", "storage.backup.Catalog"),
                    entry("DrbdStore.TYPE", "storage.drbd.DrbdVolume"),
                    entry("JobRunner.TYPE", "platform.JobState"),
                    entry("MaintenanceService.TYPE", "platform.Maintenance"),
                    entry("MirrorStore.TYPE", "storage.mirror.Mirror"),
                    entry("NetworkState.POLICY", "platform.Step.NetworkPolicy"),
                    entry("PathSupervisor.TYPE", "cluster.path.Exclusions"),
                    entry("RunValue.BACKLOG", "platform.Backlog"),
                    entry("RunValue.FAILED_RELEASES", "platform.FailedReleases"),
                    entry("RunValue.HELD_RELEASES", "platform.HeldReleases"),
                    entry("RunValue.JOURNAL", "platform.Journal"),
                    entry("RunValue.LAST_REBUILD", "platform.LastRebuild"),
                    entry("RunValue.LOCK", "platform.Run"),
                    entry("RunValue.RESTORE", "platform.RestoreState"),
                    entry("RunValue.REVISIONS", "platform.Revisions"),
                    entry("RunValue.ROLLBACK", "platform.Rollback"),
                    entry("RunValue.SITE_VERSION", "platform.SiteVersion"),
                    entry("SetStore.TYPE", "databases.ReplicaSet"),
                    entry("SiteStore.TYPE", "sites.Pairing"),
                    entry("VerificationStore.TYPE", "databases.VerificationState"),
                    entry("VolumeStore.TYPE", "storage.Volume"),
                    entry("WarningService.TYPE", "platform.Warnings"));

    /** The values that are text, a number or JSON, and the type that only reads the journal. */
    private static final Set<String> WITHOUT_SCHEMA =
            Set.of(
                    "AccessService.TYPE",
                    "AlertRequests.LAST_NOTICE",
                    "DrillNumbers.TYPE",
                    "FingerprintService.TYPE",
                    "JournalStore.TYPE",
                    "NetworkState.DRILL",
                    "NetworkState.KEY",
                    "SiteValkey.KEYS",
                    "UndeliveredAlerts.TYPE");

    /** Only adds lines, and only for a version that has not been released. */
    @BeforeAll
    static void recordNewFields() throws IOException {
        int next = VersionRange.SUPPORTED.highest();
        if (GoldenFiles.isRecording() && next > ClusterVersion.PREVIOUS_RELEASE) {
            Map<String, String> formats = recorded();
            for (Field field : ProtoSchemas.ofProject().fields()) {
                formats.putIfAbsent(field.declaration(), String.valueOf(next));
            }
            Files.write(
                    RECORD,
                    formats.entrySet().stream()
                            .map(it -> it.getValue() + " " + it.getKey())
                            .toList());
        }
    }

    /** Returns the formats by declaration. */
    private static Map<String, String> recorded() throws IOException {
        Map<String, String> formats = new TreeMap<>();
        for (String line : Files.readAllLines(RECORD)) {
            String[] parts = line.split(" ", 2);
            formats.put(parts[1], parts[0]);
        }
        return formats;
    }

    /** Returns the fields of a message that an older node would drop if it had some format. */
    private static List<String> unprotected(
            ProtoSchemas schemas, Map<String, String> formats, String message, int format) {
        // Every node that can be in the cluster knows the fields of the previous release.
        int safe = Math.max(format, ClusterVersion.PREVIOUS_RELEASE);
        return schemas.reachableFrom(message).stream()
                .map(Field::declaration)
                .filter(it -> {
                    String since = formats.getOrDefault(it, ANY);
                    return !since.equals(ANY) && Integer.parseInt(since) > safe;
                })
                .toList();
    }

    @Test
    void eachField_isRecorded_andKeepsItsNumberAndItsType() throws IOException {
        List<String> declared =
                ProtoSchemas.ofProject().fields().stream().map(Field::declaration).toList();
        Set<String> known = recorded().keySet();

        assertThat(declared.stream().filter(it -> !known.contains(it)))
                .as(
                        "new fields: add a cluster version unless the highest is unreleased, and run this test with APLOMB_GOLDEN_RECORD=true")
                .isEmpty();
        assertThat(known.stream().filter(it -> !declared.contains(it)))
                .as(
                        "fields that were changed or removed: reserve their numbers, and delete their lines in "
                                + RECORD)
                .isEmpty();
    }

    @Test
    void eachStoredValue_hasTheFormatOfItsNewestField() throws Exception {
        ProtoSchemas schemas = ProtoSchemas.ofProject();
        Map<String, String> formats = recorded();
        Map<String, Object> types = StoredTypes.all();
        assertThat(types.keySet().stream().filter(it -> !WITHOUT_SCHEMA.contains(it)))
                .containsExactlyInAnyOrderElementsOf(MESSAGES.keySet());

        List<String> problems = new ArrayList<>();
        MESSAGES.forEach((constant, message) -> {
            Object type = types.get(constant);
            int format =
                    type instanceof RunValue<?> value
                            ? value.format()
                            : ((ValueType<?>) Objects.requireNonNull(type)).latestFormat();
            assertThat(schemas.reachableFrom("aplomb." + message)).as(message).isNotEmpty();
            for (String field : unprotected(schemas, formats, "aplomb." + message, format)) {
                problems.add(
                        "%s needs format %s for %s".formatted(constant, formats.get(field), field));
            }
        });
        assertThat(problems).isEmpty();
    }

    @Test
    void newEnumValue_inANestedMessage_needsItsFormat() {
        ProtoSchemas schemas =
                ProtoSchemas.parse(
                        """
                        package p;
                        message Root { map<string, Part> parts = 1; }
                        message Part {
                          enum Kind { OLD = 0; NEW = 1; }
                          oneof body { Kind kind = 1; } // not the other Kind
                        }
                        enum Kind { UNUSED = 0; }
                        """);
        int next = ClusterVersion.PREVIOUS_RELEASE + 1;
        String added = "p.Part.Kind.NEW = 1 value";
        Map<String, String> formats =
                Map.of(added, "" + next, "p.Kind.UNUSED = 0 value", "" + next);

        assertThat(unprotected(schemas, formats, "p.Root", next - 1)).containsExactly(added);
        assertThat(unprotected(schemas, formats, "p.Root", next)).isEmpty();
        assertThat(unprotected(schemas, Map.of(added, ANY), "p.Root", next - 1)).isEmpty();
    }
}

package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.api.platform.ServiceOverview.LastRebuild;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.plan.proto.RunProto;
import io.aplomb.platform.restore.RestoreState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of the values that the runs of a site's commands share through the cluster's store. Its
 * initial state is stored as no bytes. Immutable.
 *
 * @param name its name in the store
 * @param format the cluster version that introduced the newest field of its schema. It cannot be
 *     written before the cluster has that version, and never by a build with a lower format
 */
public record RunValue<T>(
        String name, int format, Function<T, ByteString> encoder, Decoder<T> decoder) {
    /** The holder of the lock, if there is one. */
    public static final RunValue<Optional<LockHolder>> LOCK =
            new RunValue<>(
                    "lock",
                    ClusterVersion.SHARED_STATE,
                    run -> run.map(RunValue::encode).orElse(ByteString.EMPTY),
                    RunValue::decodeHolder);

    /** The operations that have been begun or done. */
    public static final RunValue<Journal> JOURNAL =
            new RunValue<>(
                    "journal",
                    ClusterVersion.SHARED_STATE,
                    JournalCodec::encode,
                    JournalCodec::decode);

    /** The way back from the unfinished change. */
    public static final RunValue<Rollback> ROLLBACK =
            new RunValue<>(
                    "rollback",
                    ClusterVersion.SHARED_STATE,
                    RunValue::encode,
                    RunValue::decodeRollback);

    /** The work of the machines that have been offline. */
    public static final RunValue<Backlog> BACKLOG =
            new RunValue<>(
                    "backlog",
                    ClusterVersion.SHARED_STATE,
                    RunValue::encode,
                    RunValue::decodeBacklog);

    /** The files that have been applied. */
    public static final RunValue<Revisions> REVISIONS =
            new RunValue<>(
                    "revisions",
                    ClusterVersion.SHARED_STATE,
                    RunValue::encode,
                    RunValue::decodeRevisions);

    /** The last time that the platform was built from its backups, if it has been. */
    public static final RunValue<Optional<LastRebuild>> LAST_REBUILD =
            new RunValue<>(
                    "last-rebuild",
                    ClusterVersion.SHARED_STATE,
                    last -> last.map(RunValue::encode).orElse(ByteString.EMPTY),
                    RunValue::decodeLastRebuild);

    /** The file and the releases that this site has, for the comparison with the other site. */
    public static final RunValue<SiteVersion> SITE_VERSION =
            new RunValue<>(
                    "site-version",
                    ClusterVersion.SHARED_STATE,
                    SiteVersion::encode,
                    SiteVersion::decode);

    /** The rollbacks that {@code apply} leaves in place. */
    public static final RunValue<HeldReleases> HELD_RELEASES =
            new RunValue<>(
                    "held-releases",
                    ClusterVersion.PROBLEM_KINDS,
                    HeldReleases::encode,
                    HeldReleases::decode);

    /** The releases that have failed. */
    public static final RunValue<FailedReleases> FAILED_RELEASES =
            new RunValue<>(
                    "failed-releases",
                    ClusterVersion.PROBLEM_KINDS,
                    FailedReleases::encode,
                    FailedReleases::decode);

    /** The last restore of applications to an earlier moment. */
    public static final RunValue<RestoreState> RESTORE =
            new RunValue<>(
                    "restore",
                    ClusterVersion.PROBLEM_KINDS,
                    RestoreCodec::encode,
                    RestoreCodec::decode);

    /** The reader of a stored form. */
    public interface Decoder<T> {
        /** Returns the value. */
        T decode(ByteString bytes) throws InvalidProtocolBufferException;
    }

    private static ByteString encode(LockHolder it) {
        return RunProto.Run.newBuilder()
                .setId(it.id())
                .setCommand(it.command())
                .setAuthor(it.author())
                .setStartMs(it.startMs())
                .setRenewals(it.renewals())
                .build()
                .toByteString();
    }

    private static Optional<LockHolder> decodeHolder(ByteString bytes)
            throws InvalidProtocolBufferException {
        RunProto.Run it = RunProto.Run.parseFrom(bytes);
        return bytes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LockHolder(
                                it.getId(),
                                it.getCommand(),
                                it.getAuthor(),
                                it.getStartMs(),
                                it.getRenewals()));
    }

    private static ByteString encode(LastRebuild it) {
        return RunProto.LastRebuild.newBuilder()
                .setEndMs(it.endMs())
                .setDurationMs(it.durationMs())
                .setSizeBytes(it.sizeBytes())
                .setInLab(it.inLab())
                .build()
                .toByteString();
    }

    private static Optional<LastRebuild> decodeLastRebuild(ByteString bytes)
            throws InvalidProtocolBufferException {
        RunProto.LastRebuild it = RunProto.LastRebuild.parseFrom(bytes);
        return bytes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LastRebuild(
                                it.getEndMs(),
                                it.getDurationMs(),
                                it.getSizeBytes(),
                                it.getInLab()));
    }

    private static ByteString encode(Rollback it) {
        if (it.equals(Rollback.NONE)) {
            return ByteString.EMPTY;
        }
        return RunProto.Rollback.newBuilder()
                .setStart(JournalCodec.write(it.start()))
                .addAllInverses(it.inverses().stream().map(StepCodec::write).toList())
                .addAllLasting(it.lasting())
                .build()
                .toByteString();
    }

    private static Rollback decodeRollback(ByteString bytes) throws InvalidProtocolBufferException {
        RunProto.Rollback it = RunProto.Rollback.parseFrom(bytes);
        return new Rollback(
                JournalCodec.read(it.getStart()),
                it.getInversesList().stream().map(StepCodec::read).toList(),
                it.getLastingList());
    }

    private static ByteString encode(Backlog it) {
        return RunProto.Backlog.newBuilder()
                .addAllMachines(it.steps().keySet())
                .addAllSteps(
                        it.steps().values().stream()
                                .flatMap(List::stream)
                                .map(StepCodec::write)
                                .toList())
                .build()
                .toByteString();
    }

    private static Backlog decodeBacklog(ByteString bytes) throws InvalidProtocolBufferException {
        RunProto.Backlog it = RunProto.Backlog.parseFrom(bytes);
        Backlog backlog = Backlog.NONE;
        for (String machine : it.getMachinesList()) {
            backlog =
                    backlog.with(
                            machine,
                            it.getStepsList().stream()
                                    .filter(step -> step.getMachine().equals(machine))
                                    .map(StepCodec::read)
                                    .toList());
        }
        return backlog;
    }

    private static ByteString encode(Revisions revisions) {
        RunProto.Revisions.Builder out = RunProto.Revisions.newBuilder();
        for (Revision it : revisions.all()) {
            out.addRevisions(
                    RunProto.Revisions.Revision.newBuilder()
                            .setAuthor(it.author())
                            .setTimeMs(it.timeMs())
                            .setText(it.text())
                            .addAllArtifacts(
                                    it.files().artifacts().stream()
                                            .sorted(Comparator.comparing(Artifact::digest))
                                            .map(StepCodec::write)
                                            .toList())
                            .putAllTexts(it.files().texts())
                            .setInLab(it.lab().isPresent())
                            .addAllLabParts(
                                    it.lab().orElse(Set.of()).stream()
                                            .map(LabPart::key)
                                            .sorted()
                                            .toList()));
        }
        return out.build().toByteString();
    }

    private static Revisions decodeRevisions(ByteString bytes)
            throws InvalidProtocolBufferException {
        List<Revision> all = new ArrayList<>();
        for (RunProto.Revisions.Revision it :
                RunProto.Revisions.parseFrom(bytes).getRevisionsList()) {
            Set<Artifact> artifacts =
                    it.getArtifactsList().stream().map(StepCodec::read).collect(Collectors.toSet());
            Set<LabPart> kept =
                    Stream.of(LabPart.values())
                            .filter(part -> it.getLabPartsList().contains(part.key()))
                            .collect(Collectors.toSet());
            all.add(
                    new Revision(
                            it.getAuthor(),
                            it.getTimeMs(),
                            it.getText(),
                            new LocalFiles(artifacts, it.getTextsMap()),
                            it.getInLab() ? Optional.of(kept) : Optional.empty()));
        }
        return new Revisions(all);
    }
}

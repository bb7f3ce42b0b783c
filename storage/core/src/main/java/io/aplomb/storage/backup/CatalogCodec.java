package io.aplomb.storage.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.EnumMapping;
import io.aplomb.storage.backup.proto.BackupProto;
import java.util.Base64;
import java.util.Optional;

/** The stored form of a {@link Catalog}, and of one {@link Job}: {@code backup.proto}. */
public final class CatalogCodec {
    private static final EnumMapping<Run.Kind, BackupProto.RunKind> KINDS =
            new EnumMapping<>(Run.Kind.class, BackupProto.RunKind.class);

    private CatalogCodec() {}

    /** Encodes a catalog. */
    public static ByteString encode(Catalog catalog) {
        return BackupProto.Catalog.newBuilder()
                .addAllDestinations(
                        catalog.destinations().stream().map(CatalogCodec::write).toList())
                .addAllJobs(catalog.jobs().stream().map(CatalogCodec::write).toList())
                .addAllRuns(catalog.runs().stream().map(CatalogCodec::write).toList())
                .build()
                .toByteString();
    }

    /** Decodes a catalog from the cluster's store. */
    public static Catalog decode(ByteString bytes) {
        try {
            BackupProto.Catalog stored = BackupProto.Catalog.parseFrom(bytes);
            return new Catalog(
                    stored.getDestinationsList().stream().map(CatalogCodec::read).toList(),
                    stored.getJobsList().stream().map(CatalogCodec::read).toList(),
                    stored.getRunsList().stream().map(CatalogCodec::read).toList());
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("the catalog of backups is damaged", damaged);
        }
    }

    /** Encodes a job as text, for its repository. */
    public static String describe(Job job) {
        return Base64.getEncoder().encodeToString(write(job).toByteArray());
    }

    /** Decodes the result of {@link #describe}; empty if it is damaged. */
    public static Optional<Job> parseDescription(String text) {
        try {
            return Optional.of(read(BackupProto.Job.parseFrom(Base64.getDecoder().decode(text))));
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static BackupProto.Destination write(Destination it) {
        return BackupProto.Destination.newBuilder()
                .setName(it.name())
                .setLocation(it.access().location())
                .setCredentialsSecret(it.access().credentialsSecret())
                .setKnownHosts(it.access().knownHosts())
                .setOwner(it.owner())
                .setAttachedAtMs(it.attachedAtMs())
                .setKeyExported(it.keyExported())
                .setNeedsCleaning(it.needsCleaning())
                .setCleaning(write(it.cleaning()))
                .setDamaged(it.damaged())
                .build();
    }

    private static Destination read(BackupProto.Destination it) {
        return new Destination(
                it.getName(),
                new Destination.Access(
                        it.getLocation(), it.getCredentialsSecret(), it.getKnownHosts()),
                it.getOwner(),
                it.getAttachedAtMs(),
                it.getKeyExported(),
                it.getNeedsCleaning(),
                read(it.getCleaning()),
                it.getDamaged());
    }

    private static BackupProto.Job write(Job job) {
        JobSettings settings = job.settings();
        Archive archive = job.archive();
        return BackupProto.Job.newBuilder()
                .setName(settings.name())
                .setId(settings.id())
                .setSource(settings.source().label())
                .setDestination(settings.destination())
                .putAllOptions(settings.options())
                .setSinceMs(settings.sinceMs())
                .setImported(settings.imported())
                .addAllDefinition(job.definition())
                .addAllBackups(job.backups().stream().map(CatalogCodec::write).toList())
                .setAttempts(write(job.attempts()))
                .setArchive(
                        BackupProto.Archive.newBuilder()
                                .setSeries(archive.series())
                                .setNext(archive.next())
                                .setPosition(archive.position())
                                .setUntilMs(archive.untilMs())
                                .addAllFormerEndsMs(archive.formerEndsMs())
                                .setAttempts(write(archive.attempts())))
                .setOverdue(job.alerts().overdue())
                .setArchiveLate(job.alerts().archiveLate())
                .setAwaitedSinceMs(job.alerts().awaitedSinceMs())
                .setChangedAtMs(job.alerts().changedAtMs())
                .build();
    }

    private static Job read(BackupProto.Job it) {
        BackupProto.Archive archive = it.getArchive();
        Source source =
                Source.parse(it.getSource())
                        .orElseThrow(() ->
                                new IllegalArgumentException("unknown source " + it.getSource()));
        return new Job(
                new JobSettings(
                        it.getName(),
                        it.getId(),
                        source,
                        it.getDestination(),
                        it.getOptionsMap(),
                        it.getSinceMs(),
                        it.getImported()),
                it.getDefinitionList(),
                it.getBackupsList().stream().map(CatalogCodec::read).toList(),
                read(it.getAttempts()),
                new Archive(
                        archive.getSeries(),
                        archive.getNext(),
                        archive.getPosition(),
                        archive.getUntilMs(),
                        read(archive.getAttempts()),
                        archive.getFormerEndsMsList()),
                new Job.Alerts(
                        it.getOverdue(),
                        it.getArchiveLate(),
                        it.getAwaitedSinceMs(),
                        it.getChangedAtMs()));
    }

    private static BackupProto.Backup write(Backup it) {
        return BackupProto.Backup.newBuilder()
                .setSnapshot(it.snapshot())
                .setNode(it.node())
                .setStartedAtMs(it.startedAtMs())
                .setFinishedAtMs(it.finishedAtMs())
                .setSizeBytes(it.sizeBytes())
                .setSeries(it.series())
                .setFirstLog(it.firstLog())
                .setVerifiedAtMs(it.trial().verifiedAtMs())
                .setProblem(it.trial().problem())
                .setSupplement(it.details().supplement())
                .setVanishedFiles(it.details().vanishedFiles())
                .setPosition(it.details().position())
                .setIncluded(it.details().included())
                .setFingerprint(it.details().fingerprint())
                .setUnchangedAtMs(it.details().unchangedAtMs())
                .setDiverged(it.diverged())
                .build();
    }

    private static Backup read(BackupProto.Backup it) {
        return new Backup(
                it.getSnapshot(),
                it.getNode(),
                it.getStartedAtMs(),
                it.getFinishedAtMs(),
                it.getSizeBytes(),
                it.getSeries(),
                it.getFirstLog(),
                new Backup.Details(
                        it.getSupplement(),
                        it.getVanishedFiles(),
                        it.getPosition(),
                        it.getIncluded(),
                        it.getFingerprint(),
                        it.getUnchangedAtMs()),
                it.getDiverged(),
                new Backup.Trial(it.getVerifiedAtMs(), it.getProblem()));
    }

    private static BackupProto.Attempts write(Attempts it) {
        return BackupProto.Attempts.newBuilder()
                .setLastAtMs(it.lastAtMs())
                .setFailures(it.failures())
                .setProblem(it.problem())
                .build();
    }

    private static Attempts read(BackupProto.Attempts it) {
        return new Attempts(it.getLastAtMs(), it.getFailures(), it.getProblem());
    }

    private static BackupProto.Run write(Run it) {
        return BackupProto.Run.newBuilder()
                .setId(it.id())
                .setKind(KINDS.write(it.kind()))
                .setDestination(it.destination())
                .setJob(it.job())
                .setNode(it.node())
                .setSession(it.session())
                .build();
    }

    private static Run read(BackupProto.Run it) {
        return new Run(
                it.getId(),
                KINDS.read(it.getKind()),
                it.getDestination(),
                it.getJob(),
                it.getNode(),
                it.getSession());
    }
}

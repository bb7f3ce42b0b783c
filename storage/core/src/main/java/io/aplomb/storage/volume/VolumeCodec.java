package io.aplomb.storage.volume;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.EnumMapping;
import io.aplomb.storage.volume.proto.VolumeProto;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts a {@link Volume} to and from the bytes in the cluster's store. */
public final class VolumeCodec {
    private static final EnumMapping<VolumeEngine, VolumeProto.Engine> ENGINES =
            new EnumMapping<>(VolumeEngine.class, VolumeProto.Engine.class);
    private static final EnumMapping<BrickState, VolumeProto.BrickState> STATES =
            new EnumMapping<>(BrickState.class, VolumeProto.BrickState.class);
    private static final EnumMapping<Protection, VolumeProto.Protection> PROTECTIONS =
            new EnumMapping<>(Protection.class, VolumeProto.Protection.class);
    private static final EnumMapping<DiskFault, VolumeProto.DiskFault> DISK_FAULTS =
            new EnumMapping<>(DiskFault.class, VolumeProto.DiskFault.class);

    private VolumeCodec() {}

    /** Encodes a volume. */
    public static ByteString encode(Volume volume) {
        return VolumeProto.Volume.newBuilder()
                .setName(volume.name())
                .setEngine(ENGINES.write(volume.engine()))
                .setVersion(volume.version())
                .setDefinition(write(volume.definition()))
                .putAllServers(new TreeMap<>(volume.servers()))
                .addAllReports(
                        new TreeMap<>(volume.reports())
                                .values().stream()
                                        .map(FlatReport::of)
                                        .map(VolumeCodec::write)
                                        .toList())
                .build()
                .toByteString();
    }

    /**
     * Decodes a volume.
     *
     * @throws IllegalArgumentException if the bytes are not the result of {@link #encode}
     */
    public static Volume decode(ByteString bytes) {
        try {
            VolumeProto.Volume it = VolumeProto.Volume.parseFrom(bytes);
            return new Volume(
                            it.getName(),
                            ENGINES.read(it.getEngine()),
                            it.getVersion(),
                            read(it.getDefinition()),
                            it.getServersMap(),
                            Map.of())
                    .withReports(it.getReportsList().stream().map(VolumeCodec::read).toList());
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("not the state of a volume", damaged);
        }
    }

    private static VolumeProto.Definition write(Definition it) {
        VolumeProto.Definition.Builder out =
                VolumeProto.Definition.newBuilder()
                        .setId(it.id())
                        .setStarted(it.started())
                        .setReplicas(it.replicas())
                        .putAllOptions(new TreeMap<>(it.options()));
        for (Brick each : it.bricks()) {
            out.addBricks(
                    VolumeProto.Brick.newBuilder()
                            .setServer(each.server())
                            .setHost(each.host())
                            .setPath(each.path())
                            .setArbiter(each.arbiter()));
        }
        return out.build();
    }

    private static VolumeProto.BrickReport write(FlatReport it) {
        return VolumeProto.BrickReport.newBuilder()
                .setBrick(it.brick())
                .setState(STATES.write(it.state()))
                .setPending(it.pending())
                .setComparisonDue(it.comparisonDue())
                .setFilling(it.filling())
                .setFilledBytes(it.filledBytes())
                .setHealSecondsLeft(it.healSecondsLeft())
                .setDiskFault(DISK_FAULTS.write(it.diskFault()))
                .setSizeBytes(it.sizeBytes())
                .setFreeBytes(it.freeBytes())
                .setInodesPercent(it.inodesPercent())
                .addAllSplitFiles(it.splitFiles())
                .addAllStalledFiles(it.stalledFiles())
                .addAllStaleBricks(it.staleBricks().stream().sorted().toList())
                .addAllProtections(
                        it.protections().stream().map(PROTECTIONS::write).sorted().toList())
                .build();
    }

    private static Definition read(VolumeProto.Definition it) {
        List<Brick> bricks =
                it.getBricksList().stream()
                        .map(each ->
                                new Brick(
                                        each.getServer(),
                                        each.getHost(),
                                        each.getPath(),
                                        each.getArbiter()))
                        .toList();
        return new Definition(
                it.getId(), it.getStarted(), it.getReplicas(), bricks, it.getOptionsMap());
    }

    private static BrickReport read(VolumeProto.BrickReport it) {
        return new FlatReport(
                        it.getBrick(),
                        STATES.read(it.getState()),
                        it.getPending(),
                        it.getSizeBytes(),
                        it.getFreeBytes(),
                        it.getSplitFilesList(),
                        it.getStalledFilesList(),
                        it.getProtectionsList().stream()
                                .filter(PROTECTIONS::knows)
                                .map(PROTECTIONS::read)
                                .collect(Collectors.toSet()),
                        DISK_FAULTS.read(it.getDiskFault()),
                        it.getHealSecondsLeft(),
                        it.getInodesPercent(),
                        Set.copyOf(it.getStaleBricksList()),
                        it.getComparisonDue(),
                        it.getFilling(),
                        it.getFilledBytes())
                .toReport();
    }
}

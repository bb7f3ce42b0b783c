package io.aplomb.storage.volume;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.storage.volume.proto.VolumeProto;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a {@link Volume} to and from the bytes in the cluster's store. */
public final class VolumeCodec {
    private VolumeCodec() {}

    /** Encodes a volume. */
    public static ByteString encode(Volume volume) {
        return VolumeProto.Volume.newBuilder()
                .setName(volume.name())
                .setEngine(volume.engine().name())
                .setVersion(volume.version())
                .setDefinition(write(volume.definition()))
                .putAllServers(volume.servers())
                .addAllReports(volume.reports().values().stream().map(VolumeCodec::write).toList())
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
                            VolumeEngine.valueOf(it.getEngine()),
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
                        .putAllOptions(it.options());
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

    private static VolumeProto.BrickReport write(BrickReport it) {
        return VolumeProto.BrickReport.newBuilder()
                .setBrick(it.brick())
                .setState(it.state().name())
                .setPending(it.pending())
                .setSizeBytes(it.sizeBytes())
                .setFreeBytes(it.freeBytes())
                .addAllSplitFiles(it.splitFiles())
                .addAllStalledFiles(it.stalledFiles())
                .addAllProtections(
                        it.protections().stream().map(Protection::name).sorted().toList())
                .build();
    }

    private static Definition read(VolumeProto.Definition it) {
        List<Brick> bricks =
                it.getBricksList().stream()
                        .map(
                                each ->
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
        return new BrickReport(
                it.getBrick(),
                BrickState.valueOf(it.getState()),
                it.getPending(),
                it.getSizeBytes(),
                it.getFreeBytes(),
                it.getSplitFilesList(),
                it.getStalledFilesList(),
                Stream.of(Protection.values())
                        .filter(each -> it.getProtectionsList().contains(each.name()))
                        .collect(Collectors.toSet()));
    }
}

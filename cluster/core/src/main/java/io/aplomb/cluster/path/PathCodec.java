package io.aplomb.cluster.path;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.aplomb.base.EnumMapping;
import io.aplomb.cluster.path.proto.PathProto;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The protobuf form of this package's records. Malformed input causes an {@link
 * IllegalArgumentException}. Thread-safe.
 */
public final class PathCodec {
    private static final EnumMapping<PathState, PathProto.Report.State> STATES =
            new EnumMapping<>(PathState.class, PathProto.Report.State.class);
    private static final EnumMapping<PathFault.Kind, PathProto.Fault.Kind> KINDS =
            new EnumMapping<>(PathFault.Kind.class, PathProto.Fault.Kind.class);

    private PathCodec() {}

    /** Encodes a probe, without its padding. */
    public static ByteString encode(PathProbe probe) {
        return PathProto.Probe.newBuilder()
                .setIncarnation(probe.incarnation())
                .setSequence(probe.sequence())
                .setUrgent(probe.urgent())
                .setMaxBytes(probe.maxBytes())
                .setPaddedBytes(probe.paddedBytes())
                .setReport(toProto(probe.report()))
                .build()
                .toByteString();
    }

    /** Encodes the reports of several nodes. */
    public static ByteString encode(Map<String, PathReport> reports) {
        return PathProto.Reports.newBuilder()
                .putAllNodes(convert(reports, PathCodec::toProto))
                .build()
                .toByteString();
    }

    /** Encodes a daemon's report. Equal reports give equal bytes. */
    public static ByteString encode(DaemonReport report) {
        return PathProto.DaemonReport.newBuilder()
                .setExclusions(toProto(report.exclusions()))
                .putAllResigned(convert(report.resigned(), PathCodec::toProto))
                .setPortServer(report.ports().server())
                .setPortReliable(report.ports().reliable())
                .setPortFailing(report.ports().failing())
                .setPortBlocked(report.ports().blocked())
                .addAllUnusable(report.unusable())
                .build()
                .toByteString();
    }

    /** Encodes a list of excluded nodes. */
    public static ByteString encode(Exclusions exclusions) {
        return toProto(exclusions).toByteString();
    }

    /** Decodes a probe. */
    public static PathProbe probe(ByteString bytes) {
        PathProto.Probe in = parse(PathProto.Probe.parser(), bytes);
        return new PathProbe(
                in.getIncarnation(),
                in.getSequence(),
                in.getUrgent(),
                in.getMaxBytes(),
                in.getPaddedBytes(),
                fromProto(in.getReport()));
    }

    /** Decodes the reports of several nodes. */
    public static Map<String, PathReport> reports(ByteString bytes) {
        return convert(
                parse(PathProto.Reports.parser(), bytes).getNodesMap(), PathCodec::fromProto);
    }

    /** Decodes a list of excluded nodes. */
    public static Exclusions exclusions(ByteString bytes) {
        return fromProto(parse(PathProto.Exclusions.parser(), bytes));
    }

    static DaemonReport daemonReport(ByteString bytes) {
        PathProto.DaemonReport in = parse(PathProto.DaemonReport.parser(), bytes);
        return new DaemonReport(
                fromProto(in.getExclusions()),
                convert(in.getResignedMap(), PathCodec::fromProto),
                new PortChecks.Result(
                        in.getPortServer(),
                        in.getPortReliable(),
                        in.getPortFailing(),
                        in.getPortBlocked()),
                Set.copyOf(in.getUnusableList()));
    }

    private static PathProto.Report toProto(PathReport report) {
        return PathProto.Report.newBuilder()
                .putAllPaths(convert(report.paths(), STATES::write))
                .setDaemon(report.daemon())
                .build();
    }

    private static PathProto.Exclusions toProto(Exclusions exclusions) {
        return PathProto.Exclusions.newBuilder()
                .setVersion(exclusions.version())
                .putAllNodes(convert(exclusions.nodes(), PathCodec::toProto))
                .build();
    }

    private static PathProto.Fault toProto(PathFault fault) {
        return PathProto.Fault.newBuilder()
                .setKind(KINDS.write(fault.kind()))
                .setPeer(fault.peer())
                .build();
    }

    private static PathReport fromProto(PathProto.Report in) {
        return new PathReport(convert(in.getPathsMap(), STATES::read), in.getDaemon());
    }

    private static Exclusions fromProto(PathProto.Exclusions in) {
        return new Exclusions(in.getVersion(), convert(in.getNodesMap(), PathCodec::fromProto));
    }

    private static PathFault fromProto(PathProto.Fault in) {
        return new PathFault(KINDS.read(in.getKind()), in.getPeer());
    }

    private static <A, B> Map<String, B> convert(Map<String, A> map, Function<A, B> function) {
        Map<String, B> converted = new TreeMap<>();
        map.forEach((key, value) -> converted.put(key, function.apply(value)));
        return converted;
    }

    private static <T> T parse(Parser<T> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException(
                    "a message about the network paths is malformed", malformed);
        }
    }
}

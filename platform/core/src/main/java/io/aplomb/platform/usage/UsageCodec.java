package io.aplomb.platform.usage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.platform.usage.proto.UsageProto;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;

/** The stored form of {@link Usage}: protobuf messages, each after its length. */
public final class UsageCodec {
    /** The slowest pages, and the most failing ones, that a record keeps of an application. */
    private static final int KEPT_PAGES = 10;

    private static final List<Part.Kind> PARTS = List.of(Part.Kind.values());
    private static final List<Metric> METRICS = List.of(Metric.values());
    private static final List<Mark.Kind> MARKS = List.of(Mark.Kind.values());
    private static final List<Span.State> STATES = List.of(Span.State.values());

    private UsageCodec() {}

    /** Returns the bytes to append to a file. */
    public static byte[] encode(Usage usage) {
        UsageProto.Usage.Builder out =
                UsageProto.Usage.newBuilder()
                        .setMachine(usage.machine)
                        .setStartMs(usage.startMs)
                        .setCoveredMs(usage.coveredMs);
        usage.values.forEach((part, values) ->
                out.addValues(
                        UsageProto.Usage.Values.newBuilder()
                                .setKind(part.kind().ordinal())
                                .setName(part.name())
                                .addAllMetrics(values.keySet().stream().map(Enum::ordinal).toList())
                                .addAllValues(
                                        values.values().stream()
                                                .map(Double::floatValue)
                                                .toList())));
        usage.requests.forEach((name, requests) -> out.putRequests(name, write(requests)));
        for (Mark mark : usage.marks) {
            out.addMarks(
                    UsageProto.Usage.Mark.newBuilder()
                            .setTimeMs(mark.timeMs())
                            .setKind(mark.kind().ordinal())
                            .setSubject(mark.subject())
                            .setText(mark.text()));
        }
        for (Span span : usage.spans.toList()) {
            out.addSpans(
                    UsageProto.Usage.Span.newBuilder()
                            .setApplication(span.application())
                            .setState(span.state().ordinal())
                            .setFromMs(span.fromMs())
                            .setDurationMs(span.durationMs()));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            out.build().writeDelimitedTo(bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private static UsageProto.Usage.Requests write(Requests requests) {
        UsageProto.Usage.Requests.Builder out =
                UsageProto.Usage.Requests.newBuilder()
                        .setCount(requests.count)
                        .setErrors(requests.errors)
                        .addAllBuckets(requests.durations.keySet())
                        .addAllBucketCounts(requests.durations.values());
        for (Page page : requests.notable(KEPT_PAGES)) {
            out.addPages(
                    UsageProto.Usage.Page.newBuilder()
                            .setName(page.name())
                            .setCount(page.count())
                            .setErrors(page.errors())
                            .setTotalMs(page.totalMs())
                            .setLongestMs(page.longestMs()));
        }
        return out.build();
    }

    /**
     * Reads the records of a file, up to one that a power failure or an unfinished copy has cut. It
     * leaves out the kinds and metrics of later releases.
     */
    public static void decode(InputStream in, Consumer<Usage> records) throws IOException {
        try {
            for (UsageProto.Usage next = UsageProto.Usage.parseDelimitedFrom(in);
                    next != null && !next.getMachine().isEmpty();
                    next = UsageProto.Usage.parseDelimitedFrom(in)) {
                records.accept(read(next));
            }
        } catch (InvalidProtocolBufferException _) {
            // A daemon never appends to the file of an earlier one, so nothing follows.
        }
    }

    private static Usage read(UsageProto.Usage in) {
        Usage usage = new Usage(in.getMachine(), in.getStartMs());
        usage.cover(in.getCoveredMs());
        for (UsageProto.Usage.Values each : in.getValuesList()) {
            for (int i = 0; i < Math.min(each.getMetricsCount(), each.getValuesCount()); i++) {
                if (has(PARTS, each.getKind()) && has(METRICS, each.getMetrics(i))) {
                    usage.add(
                            new Part(PARTS.get(each.getKind()), each.getName()),
                            METRICS.get(each.getMetrics(i)),
                            each.getValues(i));
                }
            }
        }
        in.getRequestsMap().forEach((name, requests) -> read(requests, usage.requestsOf(name)));
        for (UsageProto.Usage.Mark it : in.getMarksList()) {
            if (has(MARKS, it.getKind())) {
                usage.add(
                        new Mark(
                                it.getTimeMs(),
                                MARKS.get(it.getKind()),
                                it.getSubject(),
                                it.getText()));
            }
        }
        for (UsageProto.Usage.Span it : in.getSpansList()) {
            if (has(STATES, it.getState())) {
                usage.add(
                        new Span(
                                it.getApplication(),
                                STATES.get(it.getState()),
                                it.getFromMs(),
                                it.getFromMs() + it.getDurationMs()));
            }
        }
        return usage;
    }

    private static boolean has(List<?> constants, int position) {
        return position >= 0 && position < constants.size();
    }

    private static void read(UsageProto.Usage.Requests in, Requests requests) {
        requests.count = in.getCount();
        requests.errors = in.getErrors();
        for (int i = 0; i < Math.min(in.getBucketsCount(), in.getBucketCountsCount()); i++) {
            requests.durations.put(in.getBuckets(i), in.getBucketCounts(i));
        }
        for (UsageProto.Usage.Page it : in.getPagesList()) {
            requests.add(
                    new Page(
                            it.getName(),
                            it.getCount(),
                            it.getErrors(),
                            it.getTotalMs(),
                            it.getLongestMs()));
        }
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Compression;
import io.aplomb.balancer.model.Compression.Algorithm;
import java.util.ArrayList;
import java.util.List;

/** What a section being read says of compression; several lines add up. */
final class CompressionDraft {

    private final List<Algorithm> algorithms = new ArrayList<>();
    private final List<String> types = new ArrayList<>();
    boolean offload;

    /** {@code filter compression} was there. */
    boolean isFilter;

    /** What a section takes over from its defaults. */
    CompressionDraft inherited() {
        CompressionDraft copy = new CompressionDraft();
        copy.algorithms.addAll(algorithms);
        copy.types.addAll(types);
        return copy;
    }

    /** HAProxy prefers those named last: it matters for "*" and between the two deflates. */
    void prefer(Algorithm algorithm) {
        algorithms.addFirst(algorithm);
    }

    void include(String type) {
        types.add(type);
    }

    Compression build() {
        return new Compression(algorithms, types, offload);
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Compression;
import io.aplomb.balancer.model.Compression.Algorithm;
import java.util.ArrayList;
import java.util.List;

/** Mutable compression settings of a section being parsed. Multiple lines accumulate. */
final class CompressionDraft {

    private final List<Algorithm> algorithms = new ArrayList<>();
    private final List<String> types = new ArrayList<>();
    boolean offload;
    int minBytes;

    /** Whether the section has a {@code filter compression} line. */
    boolean isFilter;

    /** Returns the settings that a section inherits from its defaults. */
    CompressionDraft inherited() {
        CompressionDraft copy = new CompressionDraft();
        copy.algorithms.addAll(algorithms);
        copy.types.addAll(types);
        copy.minBytes = minBytes;
        return copy;
    }

    /**
     * Adds an algorithm with the highest preference. HAProxy prefers those named last, which
     * matters for "*" and between the two deflate variants.
     */
    void prefer(Algorithm algorithm) {
        algorithms.addFirst(algorithm);
    }

    void include(String type) {
        types.add(type);
    }

    Compression build() {
        return new Compression(algorithms, types, offload, minBytes);
    }
}

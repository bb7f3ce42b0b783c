package io.aplomb.balancer.expr;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Loader for test cases observed on HAProxy 2.6.12, one per line with tab-separated columns. */
public final class Golden {

    private Golden() {}

    /** Returns the cases in a file, without comments and empty lines. */
    public static List<List<String>> cases(String file) {
        return lines(file).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> List.of(line.split("\t", 3)))
                .toList();
    }

    /** Returns the lines of a file, with one char per byte. */
    public static List<String> lines(String file) {
        try (InputStream in =
                Golden.class.getResourceAsStream("/io/aplomb/balancer/expr/" + file)) {
            if (in == null) {
                throw new IllegalArgumentException("no such resource: " + file);
            }
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).lines().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

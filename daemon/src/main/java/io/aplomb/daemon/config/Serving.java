package io.aplomb.daemon.config;

import java.nio.file.Path;
import java.util.List;

/**
 * A running process and its configuration.
 *
 * @param language {@code haproxy}, {@code keepalived}, {@code mon}
 * @param files that it was started with, absolute, in reading order
 */
record Serving(String language, List<Path> files, Holder holder) {
    Serving {
        files = List.copyOf(files);
    }
}

package io.aplomb.daemon.config;

import java.nio.file.Path;
import java.util.List;

/**
 * A running process and its configuration files.
 *
 * @param language {@code haproxy}, {@code keepalived} or {@code mon}
 * @param files the absolute paths it was started with, in reading order
 */
record ConfiguredProcess(String language, List<Path> files, ReloadableProcess process) {
    ConfiguredProcess {
        files = List.copyOf(files);
    }
}

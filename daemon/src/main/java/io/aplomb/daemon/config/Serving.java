package io.aplomb.daemon.config;

import java.nio.file.Path;
import java.util.List;

/** A running process and its configuration files. @param language {@code haproxy}, {@code keepalived} or {@code mon} @param files the absolute paths it was started with, in reading order */
record Serving(String language, List<Path> files, Holder holder) {
    Serving {
        files = List.copyOf(files);
    }
}

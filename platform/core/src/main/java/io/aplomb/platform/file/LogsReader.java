package io.aplomb.platform.file;

import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.model.LogServer;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reader of the section {@code logs}. */
record LogsReader(YamlReader yaml) {
    /** The groups are a name, an IPv6 address and a port. */
    static final Pattern SERVER =
            Pattern.compile(
                    "(?:([A-Za-z0-9][A-Za-z0-9.-]{0,252})|\\[([0-9A-Fa-f:.]{2,45})\\])(?::([1-9][0-9]{0,4}))?");

    private static final int MAX_PORT = 65_535;

    Optional<LogServer> read(Value value) {
        Matcher server = SERVER.matcher(value.text("syslog").orElse(""));
        if (!server.matches()) {
            return Optional.empty();
        }
        int port =
                server.group(3) == null
                        ? LogServer.DEFAULT_PORT
                        : Integer.parseInt(server.group(3));
        if (port > MAX_PORT) {
            yaml.error(
                    value.at("syslog"),
                    port + " is not a port",
                    "write one from 1 to %d, or none for %d"
                            .formatted(MAX_PORT, LogServer.DEFAULT_PORT));
        }
        return Optional.of(
                new LogServer(
                        Objects.requireNonNullElse(server.group(1), server.group(2)),
                        port,
                        value.text("ca-file")));
    }
}

package io.aplomb.platform.model;

import io.aplomb.cluster.model.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The syslog server that gets a copy of the logs over TLS (RFC 5425).
 *
 * @param host a name or an address, for which its certificate must be valid
 * @param caFile a file on each machine with the authorities; by default those of the system
 */
public record LogServer(String host, int port, Optional<String> caFile) {
    /** The port of RFC 5425 section 4.1. */
    public static final int DEFAULT_PORT = 6514;

    /**
     * The ID of the cluster's alert that stores the server. It is disabled, so it gets no events.
     */
    public static final String ID = "platform-syslog";

    /** Returns the server that a cluster's configuration has. */
    public static Optional<LogServer> in(Element cib) {
        Map<String, String> options = new HashMap<>();
        cib.childOrEmpty("configuration").childOrEmpty("alerts").children().stream()
                .filter(alert -> alert.id().equals(ID))
                .flatMap(alert -> alert.childOrEmpty("instance_attributes").children().stream())
                .forEach(pair ->
                        options.put(pair.attribute("name", ""), pair.attribute("value", "")));
        String port = options.getOrDefault("port", "");
        return Optional.ofNullable(options.get("host"))
                .filter(_ -> port.matches("[0-9]{1,5}"))
                .map(host ->
                        new LogServer(
                                host,
                                Integer.parseInt(port),
                                Optional.ofNullable(options.get("ca-file"))));
    }

    /** Returns the options of that alert. */
    public String options() {
        return "host=%s port=%d%s"
                .formatted(host, port, caFile.map(it -> " ca-file=" + it).orElse(""));
    }

    /** Returns whether a lab can reach it. */
    public boolean isInLab() {
        return host.equals(LabPart.CLIENT);
    }
}

package io.aplomb.doctor.hostconfig;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import io.aplomb.base.net.IpAddress;
import io.aplomb.doctor.facts.RequiredPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Operating system settings that the operator requests in addition to those derived from the
 * configurations, one per line:
 *
 * <pre>
 * hostname lb1
 * sysctl vm.swappiness = 10
 * open tcp 9100
 * host 10.0.0.9 backup backup.example.org
 * user checks
 * </pre>
 *
 * @param hostName the machine's name; empty to keep the current one
 * @param hosts lines for /etc/hosts
 */
record HostOverrides(
        String hostName,
        Map<String, String> settings,
        List<RequiredPort> openPorts,
        List<String> hosts,
        Set<String> users) {

    static final HostOverrides NONE =
            new HostOverrides("", Map.of(), List.of(), List.of(), Set.of());

    private static final Set<String> KEYWORDS =
            Set.of("hostname", "sysctl", "open", "host", "user");
    private static final Pattern SETTING = Pattern.compile("([\\w.*/-]+)\\s*=\\s*(\\S.*)");
    private static final Pattern OPENING = Pattern.compile("(tcp|udp)\\s+([1-9]\\d{0,4})");
    private static final Pattern HOST = Pattern.compile("(\\S+)((\\s+[\\w.-]+)+)");
    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");

    /** Dot-separated labels of at most 64 characters in total, as in hostname(7). */
    private static final Pattern HOST_NAME =
            Pattern.compile(
                    "(?=.{1,64}$)[a-zA-Z0-9]+(-+[a-zA-Z0-9]+)*([.][a-zA-Z0-9]+(-+[a-zA-Z0-9]+)*)*");

    private static final int HIGHEST_PORT = 65_535;

    HostOverrides {
        settings = Map.copyOf(settings);
        openPorts = List.copyOf(openPorts);
        hosts = List.copyOf(hosts);
        users = Set.copyOf(users);
    }

    /** Returns a copy with the given host name, unless one is already set. */
    HostOverrides withHostName(String defaultName) {
        return hostName.isEmpty()
                ? new HostOverrides(defaultName, settings, openPorts, hosts, users)
                : this;
    }

    /** Parses the file and reports each error, with its position, to the diagnostics. */
    static HostOverrides read(String file, String text, Diagnostics diagnostics) {
        String hostName = "";
        Map<String, String> settings = new LinkedHashMap<>();
        List<RequiredPort> openPorts = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        Set<String> users = new LinkedHashSet<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            if (line.isEmpty()) {
                continue;
            }
            String[] parts = line.split("\\s+", 2);
            String rest = parts.length > 1 ? parts[1] : "";
            Matcher setting = SETTING.matcher(rest);
            Matcher opening = OPENING.matcher(rest);
            Matcher host = HOST.matcher(rest);
            String expected = "";
            switch (parts[0]) {
                case "hostname" -> {
                    if (HOST_NAME.matcher(rest).matches()) {
                        hostName = rest;
                    } else {
                        expected = "hostname NAME, in letters, digits and hyphens";
                    }
                }
                case "sysctl" -> {
                    if (setting.matches()) {
                        settings.put(setting.group(1).replace('/', '.'), setting.group(2));
                    } else {
                        expected = "sysctl NAME = VALUE";
                    }
                }
                case "open" -> {
                    if (opening.matches() && Integer.parseInt(opening.group(2)) <= HIGHEST_PORT) {
                        int port = Integer.parseInt(opening.group(2));
                        openPorts.add(new RequiredPort(opening.group(1), port, file));
                    } else {
                        expected = "open tcp PORT, or open udp PORT";
                    }
                }
                case "host" -> {
                    if (host.matches() && IpAddress.parse(host.group(1)) != null) {
                        hosts.add(host.group(1) + " " + host.group(2).strip());
                    } else {
                        expected = "host ADDRESS NAME...";
                    }
                }
                case "user" -> {
                    if (USER.matcher(rest).matches()) {
                        users.add(rest);
                    } else {
                        expected = "user NAME, in lower case";
                    }
                }
                default -> expected = Suggestions.advice(parts[0], KEYWORDS);
            }
            if (!expected.isEmpty()) {
                boolean known = KEYWORDS.contains(parts[0]);
                diagnostics.add(
                        Diagnostic.error(
                                        new SourcePosition(file, i + 1, 1),
                                        known
                                                ? "this is not understood: " + line
                                                : "unknown word '" + parts[0] + "'")
                                .withSuggestion(known ? "write: " + expected : expected));
            }
        }
        return new HostOverrides(hostName, settings, openPorts, hosts, users);
    }
}

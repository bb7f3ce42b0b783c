package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parser for the destinations of {@code access_log} and {@code error_log}. */
final class LogTargets {
    private static final String SYSLOG = "syslog:";
    private static final int SYSLOG_PORT = 514;

    /** nginx truncates longer syslog messages. */
    private static final int SYSLOG_BYTES = 4_096;

    private static final List<String> FACILITIES =
            List.of(
                    "kern",
                    "user",
                    "mail",
                    "daemon",
                    "auth",
                    "intern",
                    "lpr",
                    "news",
                    "uucp",
                    "clock",
                    "authpriv",
                    "ftp",
                    "ntp",
                    "audit",
                    "alert",
                    "cron",
                    "local0",
                    "local1",
                    "local2",
                    "local3",
                    "local4",
                    "local5",
                    "local6",
                    "local7");

    private static final List<String> SYSLOG_PARAMETERS =
            List.of("server", "facility", "severity", "tag", "nohostname");

    private final String directory;
    private final NginxDiagnostics findings;

    /**
     * Creates a parser.
     *
     * @param directory the base of relative paths
     */
    LogTargets(String directory, NginxDiagnostics findings) {
        this.directory = directory;
        this.findings = findings;
    }

    /** Returns the effective {@code error_log} lines. The default is standard error. */
    List<NginxLog.Errors> errorLogs(Level level) throws InvalidLineException {
        List<NginxLog.Errors> logs = new ArrayList<>();
        for (Directive line : level.all("error_log")) {
            if (line.text(0).startsWith("memory:")) {
                throw findings.refuse(line.at(0), "a log cannot be kept in memory", "name a file");
            }
            int severity =
                    line.arguments().size() == 1
                            ? NginxLog.ERROR
                            : level(
                                    line.at(1),
                                    line.text(1).replaceFirst("^debug_.*", "debug"),
                                    findings);
            logs.add(
                    new NginxLog.Errors(
                            line.at(0).is("stderr")
                                    ? new NginxLog.Target.Descriptor(2)
                                    : target(line.at(0)),
                            severity));
        }
        return logs.isEmpty()
                ? List.of(new NginxLog.Errors(new NginxLog.Target.Descriptor(2), NginxLog.ERROR))
                : logs;
    }

    /** Returns the syslog number of a severity. */
    static int level(ConfigToken at, String name, NginxDiagnostics findings)
            throws InvalidLineException {
        if (!NginxLog.LEVELS.contains(name)) {
            throw findings.unknown(at, "log level", name, NginxLog.LEVELS);
        }
        return NginxLog.LEVELS.indexOf(name);
    }

    NginxLog.Target target(ConfigToken at) throws InvalidLineException {
        String name = at.text();
        if (name.startsWith(SYSLOG)) {
            return syslog(at);
        }
        if (Interpolator.hasVariables(name)) {
            throw findings.refuse(
                    at,
                    "the name of a log cannot contain variables",
                    "write an access_log in each server, or add $host to the log_format");
        }
        return switch (name) {
            case "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1" -> new NginxLog.Target.Descriptor(1);
            case "/dev/stderr", "/dev/fd/2", "/proc/self/fd/2" -> new NginxLog.Target.Descriptor(2);
            default -> new NginxLog.Target.File(absolute(name));
        };
    }

    String absolute(String path) {
        return path.startsWith("/") ? path : directory + path;
    }

    private NginxLog.Target syslog(ConfigToken at) throws InvalidLineException {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : at.text().substring(SYSLOG.length()).split(",", -1)) {
            String[] pair = parameter.split("=", 2);
            if (!SYSLOG_PARAMETERS.contains(pair[0])) {
                throw findings.unknown(at, "syslog parameter", pair[0], SYSLOG_PARAMETERS);
            }
            parameters.put(pair[0], pair[pair.length - 1]);
        }
        String facility = parameters.getOrDefault("facility", "local7");
        if (!FACILITIES.contains(facility)) {
            throw findings.unknown(at, "facility", facility, FACILITIES);
        }
        LogTarget server =
                new LogTarget(
                        new LogTarget.Destination.Socket(
                                endpoint(at, parameters.getOrDefault("server", "")), false),
                        LogTarget.Format.RAW,
                        SYSLOG_BYTES,
                        FACILITIES.indexOf(facility),
                        NginxLog.LEVELS.size() - 1,
                        0,
                        null);
        return new NginxLog.Target.Syslog(
                server,
                parameters.getOrDefault("tag", "nginx"),
                level(at, parameters.getOrDefault("severity", "info"), findings),
                !parameters.containsKey("nohostname"));
    }

    private EndpointSpec endpoint(ConfigToken at, String server) throws InvalidLineException {
        if (server.isEmpty()) {
            throw findings.refuse(at, "no syslog server is named", "write: syslog:server=ADDRESS");
        }
        if (server.startsWith("unix:")) {
            return new EndpointSpec.Unix(server.substring("unix:".length()));
        }
        String address = Upstream.address(server, SYSLOG_PORT);
        int colon = address.lastIndexOf(':');
        return new EndpointSpec.Host(
                address.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Quantities.number(at, address.substring(colon + 1), 1, 65_535, findings));
    }
}

package io.aplomb.monitoring.probe;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.monitoring.hardware.DeviceHealth;
import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import io.aplomb.monitoring.hardware.UpsStatus;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Monitor of the uninterruptible power supplies that feed this machine. It is a client of {@code
 * upsd}, the server of Network UPS Tools (RFC 9271).
 */
final class UpsProbe implements Probe {
    private static final Pattern UPS =
            Pattern.compile("([\\w.-]+)(?:@([\\w.-]+|\\[[\\p{XDigit}:]+]))?");
    private static final int UPSD_PORT = 3493;
    private static final int DEFAULT_TIMEOUT_S = 5;

    /** The largest power distribution units have about a thousand variables. */
    private static final int MAX_VARIABLES = 10_000;

    private final List<Supply> supplies = new ArrayList<>();
    private final int port;
    private final int timeoutMs;
    private final int minChargePercent;
    private final int minRuntimeS;

    private record Supply(String name, String ups, String host) {}

    /** Creates {@code ups.monitor [-p port] [-t s] [--charge %] [--runtime s] ups[@host]...}. */
    UpsProbe(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(arguments, Set.of("p", "t", "charge", "runtime"), Set.of());
        port = options.port("p", UPSD_PORT);
        timeoutMs = options.timeoutMs("t", DEFAULT_TIMEOUT_S);
        minChargePercent = options.number("charge", 0);
        minRuntimeS = options.number("runtime", 0);
        for (String name : options.positional()) {
            Matcher parts = UPS.matcher(name);
            if (!parts.matches()) {
                throw new InvalidArgumentsException(
                        "'%s' is not understood: write UPS@HOST, and the port as -p"
                                .formatted(name));
            }
            String host = Objects.requireNonNullElse(parts.group(2), "localhost");
            supplies.add(new Supply(name, parts.group(1), host));
        }
        if (supplies.isEmpty()) {
            throw new InvalidArgumentsException("specify the UPS, as in rack1@localhost");
        }
    }

    /** Several supplies are redundant: the result is a failure only if all of them have failed. */
    @Override
    public Result check(List<String> hosts) {
        List<DeviceHealth> all = supplies.stream().map(this::health).toList();
        List<Level> levels = all.stream().map(DeviceHealth::level).distinct().toList();
        return HardwareProbes.result(levels.size() == 1 ? levels.getFirst() : Level.DEGRADED, all);
    }

    private DeviceHealth health(Supply supply) {
        try (Socket socket = Endpoint.of(supply.host(), port, timeoutMs).connect()) {
            socket.getOutputStream().write(ProbeSockets.ascii("LIST VAR " + supply.ups() + "\n"));
            return UpsStatus.parse(list(new BufferedInputStream(socket.getInputStream())))
                    .health(supply.name(), minChargePercent, minRuntimeS);
        } catch (IOException unknown) {
            return new DeviceHealth(
                    supply.name(), Level.DEGRADED, ParallelHostCheck.reason(unknown));
        }
    }

    private static List<String> list(InputStream in) throws IOException {
        String first = ProbeSockets.readLine(in);
        if (!first.startsWith("BEGIN LIST")) {
            throw new IOException(first);
        }
        List<String> lines = new ArrayList<>();
        while (lines.size() < MAX_VARIABLES) {
            String line = ProbeSockets.readLine(in);
            if (line.startsWith("END LIST")) {
                return lines;
            }
            lines.add(line);
        }
        throw new IOException("too many variables");
    }
}

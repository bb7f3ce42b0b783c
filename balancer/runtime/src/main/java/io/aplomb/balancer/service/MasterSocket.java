package io.aplomb.balancer.service;

import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.service.cli.ProxyProgram;
import io.aplomb.balancer.service.cli.ProxyProgram.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parser for the option {@code -S ADDRESS[,OPTION...]}, whose options are those of a {@code stats
 * socket} line.
 */
final class MasterSocket {

    private MasterSocket() {}

    static StatsSocket read(String bind) throws StartException {
        int end = bind.indexOf(',');
        String address = end < 0 ? bind : bind.substring(0, end);
        String options = end < 0 ? "" : bind.substring(end).replace(',', ' ');
        // A level given by the caller comes later on the line and takes precedence.
        String line = "global\n stats socket " + address + " level admin" + options + "\n";
        LoadResult result =
                HaproxyConfig.load(
                        List.of(new ConfigSource("-S", line)),
                        Map.of(),
                        new DiskFiles(Path.of("").toAbsolutePath()),
                        LoadOptions.forHost("localhost"));
        ProxyConfig config = result.config();
        if (config == null || config.global().statsSockets().size() != 1) {
            String why =
                    result.diagnostics().isEmpty()
                            ? "one address is needed"
                            : result.diagnostics().getFirst().message();
            throw new StartException("-S " + bind + ": " + why);
        }
        return config.global().statsSockets().getFirst();
    }

    /**
     * Returns the process's environment plus the variables that a master process sets (manual 2.3).
     */
    static Map<String, String> environment(ProxyProgram.Setup setup) {
        Map<String, String> all = new HashMap<>(setup.environment());
        if (setup.master()) {
            all.put("HAPROXY_MWORKER", "1");
        }
        List<String> addresses = new ArrayList<>();
        for (String bind : setup.masterSockets()) {
            try {
                addresses.add(read(bind).address());
            } catch (StartException invalid) {
                // Reported when the socket is opened.
            }
        }
        if (!addresses.isEmpty()) {
            all.put("HAPROXY_MASTER_CLI", String.join(";", addresses));
        }
        return all;
    }
}

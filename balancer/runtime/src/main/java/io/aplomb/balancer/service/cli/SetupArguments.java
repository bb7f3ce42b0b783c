package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Converts a {@link Setup} to and from command-line arguments for another process. Covers only the
 * settings that affect loading.
 */
public final class SetupArguments {

    private SetupArguments() {}

    /** Returns the equivalent HAProxy options. */
    public static List<String> of(Setup setup) {
        List<String> arguments = new ArrayList<>(List.of("-C", setup.directory().toString()));
        setup.maxConnections().ifPresent(limit -> arguments.addAll(List.of("-n", "" + limit)));
        setup.defaultProxyMaxConnections()
                .ifPresent(limit -> arguments.addAll(List.of("-N", "" + limit)));
        setup.localPeer().ifPresent(name -> arguments.addAll(List.of("-L", name)));
        setup.masterSockets().forEach(bind -> arguments.addAll(List.of("-S", bind)));
        if (setup.master()) {
            arguments.add("-W");
        }
        arguments.addAll(setup.debugFlags());
        setup.files().forEach(file -> arguments.addAll(List.of("-f", file.toString())));
        return arguments;
    }

    /** Parses those options without accessing any file. */
    public static Setup read(List<String> arguments, Map<String, String> environment)
            throws IOException {
        try {
            return ProxyRun.setup(HaproxyCommandLine.parse(arguments), environment);
        } catch (HaproxyCommandLine.UsageException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }
}

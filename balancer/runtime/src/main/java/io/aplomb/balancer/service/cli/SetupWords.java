package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Converts a {@link Setup} to and from command-line arguments for another process. Covers only the settings that affect loading. */
public final class SetupWords {

    private SetupWords() {}

    /** Returns the equivalent HAProxy options. */
    public static List<String> of(Setup setup) {
        List<String> words = new ArrayList<>(List.of("-C", setup.directory().toString()));
        setup.maxConnections().ifPresent(limit -> words.addAll(List.of("-n", "" + limit)));
        setup.defaultProxyMaxConnections()
                .ifPresent(limit -> words.addAll(List.of("-N", "" + limit)));
        setup.localPeer().ifPresent(name -> words.addAll(List.of("-L", name)));
        setup.masterSockets().forEach(bind -> words.addAll(List.of("-S", bind)));
        if (setup.master()) {
            words.add("-W");
        }
        words.addAll(setup.debugFlags());
        setup.files().forEach(file -> words.addAll(List.of("-f", file.toString())));
        return words;
    }

    /** Parses those options without accessing any file. */
    public static Setup read(List<String> words, Map<String, String> environment)
            throws IOException {
        try {
            return ProxyRun.setup(HaproxyCommandLine.parse(words), environment);
        } catch (HaproxyCommandLine.UsageException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }
}

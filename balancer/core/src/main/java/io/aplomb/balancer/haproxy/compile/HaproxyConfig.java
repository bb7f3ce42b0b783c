package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.ConfigReader;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.ReadOptions;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Loads {@code haproxy.cfg}: text to checked, immutable model. Stateless, for any thread. */
public final class HaproxyConfig {

    private HaproxyConfig() {}

    /**
     * Reads, compiles and checks the files as one configuration. Never throws for a bad text: every
     * error is in the result.
     *
     * @param environment the process's variables, for {@code "${NAME}"}
     * @param files where the files that the configuration names are looked up
     */
    public static LoadResult load(
            List<ConfigSource> sources,
            Map<String, String> environment,
            FileResolver files,
            LoadOptions options) {
        Diagnostics diagnostics = new Diagnostics();
        Map<String, String> variables = new HashMap<>(environment);
        variables.putIfAbsent("HAPROXY_LOCALPEER", options.localPeer());
        variables.putIfAbsent("HAPROXY_STARTUP_VERSION", ReadOptions.LANGUAGE_VERSION);
        ReadOptions reading =
                new ReadOptions(
                        variables,
                        ReadOptions.FEATURES,
                        ReadOptions.LANGUAGE_VERSION,
                        options.showsDiagLines(),
                        options.peerGiven());
        ConfigTree tree = ConfigReader.read(sources, reading, diagnostics);
        @Nullable ProxyConfig config =
                new Compiler(files, options, diagnostics).in(tree.environment()).compile(tree);
        List<String> names = sources.stream().map(ConfigSource::name).toList();
        return new LoadResult(
                diagnostics.hasErrors() ? null : config, inFileOrder(diagnostics.all(), names));
    }

    /**
     * Compiles and checks sections that another language was turned into.
     *
     * @param diagnostics what was found in it so far; the result has all of it
     */
    public static LoadResult compile(
            ConfigTree tree, FileResolver files, LoadOptions options, Diagnostics diagnostics) {
        @Nullable ProxyConfig config = new Compiler(files, options, diagnostics).compile(tree);
        return new LoadResult(diagnostics.hasErrors() ? null : config, diagnostics.all());
    }

    private static List<Diagnostic> inFileOrder(List<Diagnostic> found, List<String> files) {
        Comparator<Diagnostic> byFile =
                Comparator.comparingInt(diagnostic -> files.indexOf(diagnostic.position().file()));
        return found.stream()
                .sorted(byFile.thenComparing(Diagnostic::position))
                .distinct()
                .toList();
    }
}

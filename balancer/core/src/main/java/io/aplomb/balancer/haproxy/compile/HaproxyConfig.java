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

/**
 * Entry point for loading {@code haproxy.cfg} into a validated, immutable model. Stateless and
 * thread-safe.
 */
public final class HaproxyConfig {

    private HaproxyConfig() {}

    /**
     * Parses, compiles and validates the files as one configuration. Invalid input never causes an
     * exception; all errors are in the result.
     *
     * @param environment the environment variables, for {@code "${NAME}"}
     * @param files the resolver for files that the configuration refers to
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
                        options.hasExplicitPeer());
        ConfigTree tree = ConfigReader.read(sources, reading, diagnostics);
        @Nullable ProxyConfig config =
                new Compiler(files, options, diagnostics).in(tree.environment()).compile(tree);
        List<String> names = sources.stream().map(ConfigSource::name).toList();
        return new LoadResult(
                diagnostics.hasErrors() ? null : config, inFileOrder(diagnostics.all(), names));
    }

    /**
     * Compiles and validates sections translated from another language.
     *
     * @param diagnostics the diagnostics so far, which the result includes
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

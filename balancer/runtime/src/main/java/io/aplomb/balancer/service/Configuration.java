package io.aplomb.balancer.service;

import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.Lifecycle;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.service.cli.ConfigurationFiles;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.balancer.tls.StartupFiles;
import io.aplomb.base.BundledService;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import io.aplomb.host.process.LocalHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of loading configuration files.
 *
 * @param files the absolute paths of the files, with directories expanded
 * @param config null if there are errors
 */
record Configuration(
        List<String> files,
        @Nullable ProxyConfig config,
        List<Notice> notices,
        DataPlane.Kind kind) {
    Configuration {
        files = List.copyOf(files);
        notices = List.copyOf(notices);
    }

    /**
     * Reads and compiles the files. Opens no socket.
     *
     * @param kind the language; nginx is also recognized by the content
     * @param overrides content to use in place of that of the given files
     */
    static Configuration load(Setup setup, DataPlane.Kind kind, Map<Path, byte[]> overrides) {
        List<ConfigSource> sources = new ArrayList<>();
        for (Path name : setup.files()) {
            Path reading = name;
            try {
                for (Path file : ConfigurationFiles.current(name)) {
                    reading = file;
                    sources.add(source(file, overrides.get(file.toAbsolutePath())));
                }
            } catch (IOException e) {
                return invalid(kind, "%s: cannot be read: %s".formatted(reading, e));
            }
        }
        boolean nginx = kind == DataPlane.Kind.HAPROXY && NginxConfig.isLanguageOf(sources);
        return compile(setup, nginx ? DataPlane.Kind.NGINX : kind, sources);
    }

    private static Configuration compile(
            Setup setup, DataPlane.Kind kind, List<ConfigSource> sources) {
        String host = LocalHost.name();
        DiskFiles files = new DiskFiles(setup.directory());
        LoadOptions options =
                new LoadOptions(
                        host,
                        setup.localPeer().orElse(host),
                        setup.maxConnections().orElse(0),
                        setup.defaultProxyMaxConnections().orElse(0),
                        setup.debugFlags());
        LoadResult result =
                switch (kind) {
                    case HAPROXY ->
                            HaproxyConfig.load(
                                    sources, MasterSocket.environment(setup), files, options);
                    case NGINX -> NginxConfig.load(sources, files, options);
                    case VCL ->
                            BundledService.of(VclLoader.class)
                                    .orElseThrow()
                                    .load(sources, setup.environment());
                };
        if (result.config() != null && lacksMaster(setup, result.config())) {
            return invalid(
                    kind,
                    "Can't use a 'program' section without master worker mode: add -W, or 'master-worker' in global.");
        }
        return new Configuration(
                sources.stream()
                        .map(each -> Path.of(each.name()).toAbsolutePath().toString())
                        .toList(),
                result.config(),
                result.diagnostics().stream().map(Configuration::notice).toList(),
                kind);
    }

    /** Returns whether it is valid and has a bind line or a runtime socket. */
    boolean listens() {
        return config != null
                && (!config.global().statsSockets().isEmpty()
                        || config.proxies().stream().anyMatch(Configuration::listens));
    }

    private static boolean listens(Proxy proxy) {
        Proxy.FrontendPart frontend = proxy.frontend();
        return !proxy.disabled() && frontend != null && !frontend.binds().isEmpty();
    }

    /** Returns the result of a reload that failed for the given reason. */
    Reload refused(String why) {
        List<Notice> all = new ArrayList<>(notices);
        all.add(new Notice(Severity.ALERT, why));
        return new Reload(false, all);
    }

    /** Prefixes a message with the file and line, if they are known. */
    static String located(@Nullable SourcePosition position, Exception failure) {
        return position == null
                ? String.valueOf(failure.getMessage())
                : "%s:%d: %s".formatted(position.file(), position.line(), failure.getMessage());
    }

    private static Configuration invalid(DataPlane.Kind kind, String why) {
        return new Configuration(List.of(), null, List.of(new Notice(Severity.ALERT, why)), kind);
    }

    private static ConfigSource source(Path file, byte @Nullable [] override) throws IOException {
        byte[] content = override == null ? read(file) : override;
        return new ConfigSource(file.toString(), new String(content, StandardCharsets.ISO_8859_1));
    }

    /**
     * Reads a file. If it is not visible, so that a replacement would go unnoticed, the reload must
     * not appear to succeed.
     */
    private static byte[] read(Path file) throws IOException {
        return Files.exists(file) ? StartupFiles.bytes(file) : StartupFiles.current(file);
    }

    private static boolean lacksMaster(Setup setup, ProxyConfig config) {
        Lifecycle lifecycle = config.global().process().lifecycle();
        return !lifecycle.programs().isEmpty() && !lifecycle.masterWorker() && !setup.master();
    }

    private static Notice notice(Diagnostic diagnostic) {
        Severity severity =
                switch (diagnostic.severity()) {
                    case ERROR -> Severity.ALERT;
                    case WARNING -> Severity.WARNING;
                    case ADVICE -> Severity.DIAG;
                    case NOTICE -> Severity.NOTICE;
                };
        return new Notice(severity, diagnostic.render());
    }
}

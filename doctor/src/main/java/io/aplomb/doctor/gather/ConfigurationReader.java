package io.aplomb.doctor.gather;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.nginx.compile.NginxConfig;
import io.aplomb.balancer.service.DiskFiles;
import io.aplomb.balancer.service.VclLoader;
import io.aplomb.balancer.service.cli.ConfigurationFiles;
import io.aplomb.base.BundledService;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import io.aplomb.doctor.facts.AuxiliaryFile;
import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.doctor.facts.ProcessInfo;
import io.aplomb.doctor.facts.ProcessInfo.Part;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.doctor.facts.ProxyFile.Language;
import io.aplomb.doctor.facts.RouterFile;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.host.file.TextFile;
import io.aplomb.vip.cli.KeepalivedDisk;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import io.aplomb.vip.keepalived.compile.KeepalivedConfig;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.PreflightCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads configurations with the same parsers as the programs that use them. */
public final class ConfigurationReader {
    static final Path HAPROXY = Path.of("/etc/haproxy/haproxy.cfg");
    static final Path KEEPALIVED = Path.of("/etc/keepalived/keepalived.conf");

    private static final Pattern ROUTERS =
            Pattern.compile("(?m)^\\s*(vrrp_instance|virtual_server|global_defs|vrrp_script)\\b");
    private static final Pattern PROXIES =
            Pattern.compile("(?m)^\\s*(global|defaults|frontend|backend|listen)\\b[^{;]*$");
    private static final Pattern PCS_COMMANDS =
            Pattern.compile("(?m)^\\s*(pcs|aplomb)\\s+\\w+\\s+\\w");

    private static final Pattern VCL =
            Pattern.compile("(?m)^\\s*(vcl\\s+4\\.\\d\\s*;|sub\\s+vcl_\\w+)");

    private final String host;
    private final FileResolver files;
    private final KeepalivedFiles texts;
    private final boolean local;

    private ConfigurationReader(
            String host, FileResolver files, KeepalivedFiles texts, boolean local) {
        this.host = host;
        this.files = files;
        this.texts = texts;
        this.local = local;
    }

    /**
     * Returns a reader for this machine's file system.
     *
     * @param host the machine's name
     * @param local whether the configurations are meant for this machine, so that its programs,
     *     users and interfaces are checked
     */
    public static ConfigurationReader ofMachine(String host, boolean local) {
        return new ConfigurationReader(
                host, new DiskFiles(Path.of("").toAbsolutePath()), new KeepalivedDisk(), local);
    }

    /** Returns a reader for another file system. */
    static ConfigurationReader of(String host, FileResolver files, KeepalivedFiles texts) {
        return new ConfigurationReader(host, files, texts, false);
    }

    /** Signals a file of an unknown configuration type. The message is shown to the user. */
    public static final class UnknownFileException extends Exception {
        private static final long serialVersionUID = 1L;

        UnknownFileException(String message) {
            super(message);
        }
    }

    /**
     * Reads the configurations of the running programs or, if none is running, those at the default
     * locations.
     */
    Configurations readActive(List<ProcessInfo> programs) {
        List<ProxyFile> proxies = new ArrayList<>();
        List<RouterFile> routers = new ArrayList<>();
        for (List<String> names : named(programs, Part.PROXY, HAPROXY)) {
            proxies.add(proxy(names, Map.of()));
        }
        for (List<String> names : named(programs, Part.VRRP, KEEPALIVED)) {
            routers.add(routers(names.getFirst()));
        }
        return new Configurations(proxies, routers, List.of(), List.of(), List.of());
    }

    /**
     * Verifies that all configurations could be read completely.
     *
     * @throws IOException listing each error with its position
     */
    static void requireAll(Configurations read) throws IOException {
        for (Path defaultPath : List.of(HAPROXY, KEEPALIVED)) {
            if (!Files.notExists(defaultPath) && !Files.isReadable(defaultPath)) {
                throw new IOException("cannot read " + defaultPath + " as this user");
            }
        }
        Diagnostics missing = new Diagnostics();
        read.proxies().stream()
                .filter(file -> file.config() == null)
                .forEach(file -> missing.addAll(file.diagnostics()));
        read.routers().stream()
                .filter(file -> file.config() == null)
                .forEach(file -> missing.addAll(file.diagnostics()));
        if (missing.hasErrors()) {
            throw new IOException(
                    ("cannot determine the required settings, because a configuration has"
                                    + " errors:%n%s")
                            .formatted(missing.render().strip()));
        }
    }

    private static Set<List<String>> named(
            List<ProcessInfo> programs, Part part, Path defaultPath) {
        Set<List<String>> named = new LinkedHashSet<>();
        for (ProcessInfo program : programs) {
            // The standard input of another process cannot be read.
            if (program.part() == part
                    && !program.files().isEmpty()
                    && !program.files().contains("/dev/stdin")) {
                named.add(program.files());
            }
        }
        if (named.isEmpty() && Files.isReadable(defaultPath)) {
            named.add(List.of(defaultPath.toString()));
        }
        return named;
    }

    /**
     * Reads the given files, detecting the type of each.
     *
     * @throws UnknownFileException if a file is of no known type
     */
    public Configurations read(List<Path> paths, OffsetDateTime now)
            throws IOException, UnknownFileException {
        return read(paths, now, List.of());
    }

    /** Like {@link #read(List, OffsetDateTime)}, with the kinds of files of other capabilities. */
    public Configurations read(List<Path> paths, OffsetDateTime now, List<FileCheck> checks)
            throws IOException, UnknownFileException {
        List<ProxyFile> proxies = new ArrayList<>();
        List<RouterFile> routers = new ArrayList<>();
        List<ClusterFile> clusters = new ArrayList<>();
        List<AuxiliaryFile> auxiliary = new ArrayList<>();
        for (Path path : paths) {
            String name = path.toString();
            String text =
                    new String(
                            TextFile.bytes(path, NamedFiles.MAX_BYTES),
                            StandardCharsets.ISO_8859_1);
            Optional<FileCheck> check =
                    checks.stream().filter(each -> each.recognizes(text)).findFirst();
            if (check.isPresent()) {
                auxiliary.add(check.get().check(path));
            } else if (text.contains("<cib")) {
                Diagnostics diagnostics = new Diagnostics();
                Optional<Element> cib = CibReader.read(Files.readString(path), name, diagnostics);
                clusters.add(cluster(name, cib, diagnostics.all()));
            } else if (ROUTERS.matcher(text).find()) {
                routers.add(routers(name));
            } else if (PCS_COMMANDS.matcher(text).find()) {
                clusters.add(PcsScript.read(name, text, now));
            } else if (isProxy(new ConfigSource(name, text))) {
                proxies.add(proxy(List.of(name), Map.of()));
            } else {
                auxiliary.add(
                        AuxiliaryReader.of(name, text, local).orElseThrow(() -> unknown(name)));
            }
            AuxiliaryReader.misnamed(path).ifPresent(auxiliary::add);
        }
        return new Configurations(
                proxies, routers, clusters, List.of(), List.of(), auxiliary, List.of());
    }

    private static UnknownFileException unknown(String name) {
        return new UnknownFileException(
                name
                        + ": unknown type of configuration; expected a platform file, haproxy.cfg, nginx.conf, VCL,"
                        + " keepalived.conf, mon.cf, a cluster's XML (aplomb cluster cib), a script"
                        + " of pcs commands, a hosts file or the context.xml of Tomcat's manager");
    }

    private static boolean isProxy(ConfigSource source) {
        return PROXIES.matcher(source.text()).find()
                || isVcl(source)
                || NginxConfig.isLanguageOf(List.of(source));
    }

    private static boolean isVcl(ConfigSource source) {
        return source.name().endsWith(".vcl")
                || (VCL.matcher(source.text()).find() && !source.name().endsWith(".cfg"));
    }

    private static ClusterFile cluster(
            String name, Optional<Element> cib, List<Diagnostic> diagnostics) {
        Element root = cib.orElseGet(() -> Element.of("cib", Map.of()));
        return new ClusterFile(name, voters(root), root, diagnostics);
    }

    /** Returns the member nodes; guest and remote nodes do not vote. */
    static List<String> voters(Element cib) {
        return cib.childOrEmpty("configuration").childOrEmpty("nodes").children("node").stream()
                .filter(node -> node.attribute("type", "member").equals("member"))
                .map(node -> node.attribute("uname", node.id()))
                .toList();
    }

    /**
     * Reads a load balancer configuration.
     *
     * @param variables variables available to it in addition to this process's environment
     */
    private ProxyFile proxy(List<String> names, Map<String, String> variables) {
        List<ConfigSource> sources = new ArrayList<>();
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putAll(variables);
        try {
            for (Path file : ConfigurationFiles.expand(names, Path.of("").toAbsolutePath())) {
                String text = new String(NamedFiles.read(file), StandardCharsets.ISO_8859_1);
                sources.add(new ConfigSource(displayName(file, names), text));
            }
        } catch (ConfigurationFiles.MissingException | IOException unreadable) {
            return new ProxyFile(
                    names,
                    Language.HAPROXY,
                    null,
                    List.of(unreadable(names.getFirst(), unreadable)));
        }
        var options = io.aplomb.balancer.haproxy.compile.LoadOptions.forHost(host);
        if (sources.stream().limit(1).anyMatch(ConfigurationReader::isVcl)) {
            VclLoader cache = BundledService.of(VclLoader.class).orElseThrow();
            var result = cache.load(sources, environment);
            return new ProxyFile(names, Language.VCL, result.config(), result.diagnostics());
        }
        if (NginxConfig.isLanguageOf(sources)) {
            var result =
                    NginxConfig.load(sources, new DiskFiles(Path.of("").toAbsolutePath()), options);
            return new ProxyFile(names, Language.NGINX, result.config(), result.diagnostics());
        }
        var result = HaproxyConfig.load(sources, environment, files, options);
        return new ProxyFile(names, Language.HAPROXY, result.config(), result.diagnostics());
    }

    /** Returns a file's name as the user gave it, if it was given explicitly. */
    private static String displayName(Path file, List<String> names) {
        return names.stream()
                .filter(name -> Path.of(name).toAbsolutePath().equals(file.toAbsolutePath()))
                .findFirst()
                .orElse(file.toString());
    }

    private static Diagnostic unreadable(String name, Exception cause) {
        return Diagnostic.error(SourcePosition.ofFile(name), String.valueOf(cause.getMessage()));
    }

    private RouterFile routers(String name) {
        var result =
                KeepalivedConfig.load(
                        name,
                        texts,
                        io.aplomb.vip.keepalived.LoadOptions.forHost(host, host.hashCode()));
        List<Diagnostic> diagnostics = new ArrayList<>(result.diagnostics());
        VrrpConfig config = result.config();
        if (config != null && local) {
            diagnostics.addAll(PreflightCheck.of(config).findings());
        }
        return new RouterFile(name, config, diagnostics);
    }
}

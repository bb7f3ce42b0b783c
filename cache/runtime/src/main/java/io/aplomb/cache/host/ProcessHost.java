package io.aplomb.cache.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.service.DiskFiles;
import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.vcl.VclHost;
import io.aplomb.cache.vcl.syntax.SourceFile;
import io.aplomb.host.file.NamedFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a {@link VclHost} that are the same wherever a program runs. Thread-safe. */
public abstract class ProcessHost implements VclHost {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessHost.class);

    /** Bounds a file that VCL reads. */
    private static final int MAX_FILE_BYTES = 16 << 20;

    /** Clients can provoke warnings, so only this many are logged in each second. */
    private static final int WARNINGS_PER_SECOND = 10;

    private final Map<String, String> environment;
    private final String hostname = readHostname();
    private final FileResolver sources;
    private long warningSecond;
    private int warnings;

    /**
     * @param sources reads VCL files
     */
    protected ProcessHost(Map<String, String> environment, FileResolver sources) {
        this.sources = sources;
        this.environment = Map.copyOf(environment);
    }

    /**
     * Reads a VCL file. A relative name is looked up in the working directory, then in {@code
     * vcl_path}.
     */
    public final Optional<SourceFile> source(String name) {
        return read(name).or(() -> find(name, "", false).stream().findFirst());
    }

    /** Returns why the file with exactly this path cannot be read, if it cannot. */
    public final Optional<String> problem(String path) {
        return sources.read(path) instanceof FileResolver.Content.Unreadable(String reason)
                ? Optional.of(reason)
                : Optional.empty();
    }

    @Override
    public final SourceFile.Finder files() {
        return this::find;
    }

    private List<SourceFile> find(String name, String from, boolean glob) {
        List<String> candidates;
        if (name.startsWith("/")) {
            candidates = List.of(name);
        } else if (name.startsWith("./")) {
            candidates = List.of(from.substring(0, from.lastIndexOf('/') + 1) + name.substring(2));
        } else {
            candidates =
                    Stream.of(parameters().text("vcl_path").split(":"))
                            .map(directory -> directory + "/" + name)
                            .toList();
        }
        for (String candidate : candidates) {
            List<String> paths =
                    glob
                            ? new DiskFiles(Path.of("").toAbsolutePath()).matching(candidate)
                            : List.of(candidate);
            List<SourceFile> found =
                    paths.stream().sorted().flatMap(path -> read(path).stream()).toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private Optional<SourceFile> read(String path) {
        return sources.read(path) instanceof FileResolver.Content.Data(Bytes bytes)
                ? Optional.of(new SourceFile(path, new String(bytes.toArray(), ISO_8859_1)))
                : Optional.empty();
    }

    private String readHostname() {
        byte[] name = readFile("/proc/sys/kernel/hostname");
        return name != null ? new String(name, ISO_8859_1).strip() : "localhost";
    }

    @Override
    public final byte @Nullable [] readFile(String path) {
        try {
            byte[] bytes = NamedFiles.readForProgram(Path.of(path));
            return bytes.length > MAX_FILE_BYTES ? null : bytes;
        } catch (IOException | InvalidPathException _) {
            return null;
        }
    }

    @Override
    public final boolean fileExists(String path) {
        return new File(path).exists();
    }

    @Override
    public final List<IpAddress> resolve(String name) {
        try {
            return name.isEmpty()
                    ? List.of()
                    : Stream.of(InetAddress.getAllByName(name))
                            .map(address -> IpAddress.ofBytes(address.getAddress()))
                            .sorted()
                            .toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    @Override
    public final @Nullable String environment(String name) {
        return environment.get(name);
    }

    @Override
    public final String hostname() {
        return hostname;
    }

    @Override
    public final long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public final void log(String message) {
        LOG.debug("VCL: {}", message);
    }

    @Override
    public final void warn(String message) {
        if (admitWarning()) {
            LOG.warn("VCL: {}", message);
        }
    }

    private synchronized boolean admitWarning() {
        long second = nowMs() / 1000;
        if (second != warningSecond) {
            warningSecond = second;
            warnings = 0;
        }
        return ++warnings <= WARNINGS_PER_SECOND;
    }
}

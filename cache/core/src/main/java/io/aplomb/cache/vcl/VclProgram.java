package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;

import io.aplomb.base.Diagnostics;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.vcl.syntax.Parser;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A compiled VCL program whose {@code vcl_init} has run. Thread-safe. */
public final class VclProgram implements Policy {
    /** The start of the error for a program that compiles, but whose {@code vcl_init} fails. */
    public static final String INIT_FAILED = "vcl_init failed: ";

    /** Bounds the memory of one buffered request body. */
    private static final int MAX_BUFFERED_BODY_BYTES = 64 << 20;

    /** Bounds the files that {@code std.fileread} keeps, whose names may come from clients. */
    private static final int MAX_FILES = 4096;

    final Throttle throttle = new Throttle();
    final List<NamedDirector> directors = new CopyOnWriteArrayList<>();
    private final VclHost host;
    private final Parser.Result source;
    private final Subroutine[] hooks;
    private final Set<String> modules;
    private final Set<String> labels;
    private final boolean rollsBack;
    private final @Nullable Backend defaultBackend;
    private final List<Backend> backends;
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private volatile int bufferedBodyBytes;

    VclProgram(Parser.Result source, Symbols symbols) {
        this.source = source;
        host = symbols.host();
        hooks = Stream.of(Hook.values()).map(symbols::subroutine).toArray(Subroutine[]::new);
        modules = symbols.modules();
        labels = symbols.labels();
        rollsBack = symbols.rollsBack();
        defaultBackend = symbols.defaultBackend();
        backends = new CopyOnWriteArrayList<>(symbols.backends());
    }

    /**
     * Compiles a file and runs its {@code vcl_init}. May block.
     *
     * @return the program, or null if an error was added to the diagnostics
     */
    public static @Nullable VclProgram load(
            SourceFile file, VclHost host, Diagnostics diagnostics) {
        return new Compiler(host, diagnostics).load(file);
    }

    /** Returns the built-in VCL. */
    public static SourceFile builtIn() {
        return BuiltIn.SOURCE;
    }

    /** Runs {@code vcl_fini}. Requests in progress may still use the program afterwards. */
    public void discard() {
        new Task(this, host.nowMs()).run(Hook.FINI);
    }

    /** Returns the backends, in the order of their declaration. */
    public List<Backend> backends() {
        return List.copyOf(backends);
    }

    /** Returns the directors, in the order of their creation. */
    public List<NamedDirector> directors() {
        return List.copyOf(directors);
    }

    /** Returns the labels to which the program may switch. */
    public Set<String> labels() {
        return labels;
    }

    /** Returns the main file and the files that it includes. */
    public List<SourceFile> sources() {
        return source.files();
    }

    @Override
    public Policy.Client client(ClientRequest request) {
        return new ClientTask(this, request);
    }

    @Override
    public int maxRestarts() {
        return host.parameters().integer("max_restarts");
    }

    @Override
    public int maxRetries() {
        return host.parameters().integer("max_retries");
    }

    @Override
    public int bufferedBodyBytes() {
        return bufferedBodyBytes;
    }

    VclHost host() {
        return host;
    }

    int version() {
        return source.version();
    }

    @SuppressWarnings("EnumOrdinal") // The array is built from Hook.values().
    Subroutine subroutine(Hook hook) {
        return hooks[hook.ordinal()];
    }

    boolean imports(String module) {
        return modules.contains(module);
    }

    boolean rollsBack() {
        return rollsBack;
    }

    @Nullable Backend defaultBackend() {
        return defaultBackend;
    }

    /** Adds a backend while the program is being loaded. */
    Backend addBackend(BackendSpec spec) {
        try {
            Backend backend = new Backend(spec, requireNonNull(host.route(spec)));
            backends.add(backend);
            return backend;
        } catch (IllegalArgumentException refused) {
            throw new VclFailure(spec.name() + ": " + refused.getMessage());
        }
    }

    synchronized void bufferBodies(long sizeBytes) {
        bufferedBodyBytes = Math.clamp(sizeBytes, bufferedBodyBytes, MAX_BUFFERED_BODY_BYTES);
    }

    /** Returns the content that a file had when it was first read, or null. */
    byte @Nullable [] file(String path) {
        byte[] content = files.get(path);
        if (content == null) {
            content = host.readFile(path);
            if (content != null && files.size() < MAX_FILES) {
                files.put(path, content);
            }
        }
        return content;
    }
}

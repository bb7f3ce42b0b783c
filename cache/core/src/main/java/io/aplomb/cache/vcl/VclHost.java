package io.aplomb.cache.vcl;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a VCL program needs from the process that runs it. Thread-safe. */
public interface VclHost {
    /** The route of a backend that stands for the one that the balancer's rules chose. */
    String CHOSEN_BACKEND = "";

    /** Returns the current parameters. */
    Parameters parameters();

    /** Finds included files. May block; called only while compiling. */
    SourceFile.Finder files();

    /** Returns the addresses of a name, IPv4 first. May block; called only while loading. */
    List<IpAddress> resolve(String name);

    /**
     * Returns the name of the balancer's backend that serves a VCL backend, {@link
     * #CHOSEN_BACKEND}, or null if there is none.
     *
     * @throws IllegalArgumentException with advice, if such a backend is not allowed here
     */
    @Nullable String route(BackendSpec backend);

    /** Returns the program that a label refers to, or null. */
    @Nullable VclProgram label(String name);

    /** Returns the content of a file, or null if it cannot be read. */
    byte @Nullable [] readFile(String path);

    boolean fileExists(String path);

    @Nullable String environment(String name);

    String hostname();

    /** Returns {@code server.identity}. */
    String identity();

    /** Returns the address of the listener with this name, as it was configured, or null. */
    @Nullable String endpoint(String listener);

    /** Returns the names by which VCL may refer to the store. The first is its own. */
    default List<String> storageNames() {
        return List.of("s0", "Transient");
    }

    /** Returns whether clients may connect with TLS. */
    boolean servesTls();

    /** Returns the time in milliseconds since the epoch, for use outside a request. */
    long nowMs();

    /** Records a message of {@code std.log} and similar functions. */
    void log(String message);

    /** Reports an error or a dangerous action of the program at run time. */
    void warn(String message);
}

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * A class loader for javac's plugins that keeps their classes from one compilation to the next.
 * Without it, the JVM of Maven loads and compiles Error Prone again twice for each module.
 *
 * <p>{@code mvnw} puts this class on the boot class path, and {@code pom.xml} names it in javac's
 * option {@code -XDprocloader}. If javac does not find it, it uses its own loader, and runs the same
 * checks. Each thread has its own classes, because Error Prone's static caches hold the values of
 * one compilation at a time.
 */
public final class ReusedPluginLoader extends ClassLoader {
    private static final ThreadLocal<Map<String, ClassLoader>> BY_PATH =
            ThreadLocal.withInitial(HashMap::new);

    /** Creates the loader of one compilation; javac calls this with the processor path. */
    public ReusedPluginLoader(URL[] path, ClassLoader parent) {
        super(
                BY_PATH.get()
                        .computeIfAbsent(
                                Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}

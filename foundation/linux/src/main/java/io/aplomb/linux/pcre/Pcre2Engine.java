package io.aplomb.linux.pcre;

import io.aplomb.base.regex.RegexEngine;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The PCRE2 engine, which owns the native memory of compiled expressions. Thread-safe.
 *
 * <p>An expression that is still in use is not compiled again, so a reload allocates only for those
 * that changed. Unreachable expressions are freed after a garbage collection. The collector does
 * not see native memory, so a collection is requested when that memory has grown by {@link
 * #COLLECT_AFTER_BYTES}, as the JDK does for direct buffers.
 */
public final class Pcre2Engine implements RegexEngine {
    /** Empty if the library is missing, or older than 10.30, which added the heap limit. */
    static final Optional<SymbolLookup> LIBRARY = load();

    /** About thirty thousand ordinary expressions. */
    private static final long COLLECT_AFTER_BYTES = 64L << 20;

    private record Key(String regex, boolean ignoreCase) {}

    /** Starts its thread only when an expression is compiled. */
    static final class Cleanup {
        static final Cleaner CLEANER = Cleaner.create();

        private Cleanup() {}
    }

    private final Map<Key, WeakReference<Pcre2Program>> compiled = new HashMap<>();
    private long nativeBytes;

    /** The lowest value of {@link #nativeBytes} since the last requested collection. */
    private long lowestBytes;

    /** For {@link io.aplomb.base.BundledService}. */
    public Pcre2Engine() {}

    private static Optional<SymbolLookup> load() {
        try {
            return Optional.of(SymbolLookup.libraryLookup("libpcre2-8.so.0", Arena.global()))
                    .filter(library -> library.find("pcre2_set_heap_limit_8").isPresent());
        } catch (IllegalArgumentException missing) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isAvailable() {
        return LIBRARY.isPresent();
    }

    @Override
    public synchronized Program compile(String regex, boolean ignoreCase) {
        Key key = new Key(regex, ignoreCase);
        WeakReference<Pcre2Program> known = compiled.get(key);
        Pcre2Program shared = known == null ? null : known.get();
        if (shared != null) {
            return shared;
        }
        long code = Pcre2.compile(regex, ignoreCase);
        long sizeBytes = Pcre2.sizeBytes(code);
        Pcre2Program program = new Pcre2Program(code, regex);
        WeakReference<Pcre2Program> entry = new WeakReference<>(program);
        compiled.put(key, entry);
        Cleanup.CLEANER.register(program, () -> free(key, entry, code, sizeBytes));
        nativeBytes += sizeBytes;
        if (nativeBytes - lowestBytes > COLLECT_AFTER_BYTES) {
            lowestBytes = nativeBytes;
            System.gc();
        }
        return program;
    }

    private synchronized void free(
            Key key, WeakReference<Pcre2Program> entry, long code, long sizeBytes) {
        Pcre2.free(code);
        compiled.remove(key, entry);
        nativeBytes -= sizeBytes;
        lowestBytes = Math.min(lowestBytes, nativeBytes);
    }

    synchronized long nativeBytes() {
        return nativeBytes;
    }
}

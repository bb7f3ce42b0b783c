package io.aplomb.base;

import java.util.Optional;

/**
 * The implementation of an interface that a higher module registers in {@code META-INF/services}.
 *
 * <p>Code that can run in the data plane uses this class instead of {@link
 * java.util.ServiceLoader}. That one opens the jar by its path for each search, which fails once
 * the process has changed to an account that cannot reach the jar. Thread-safe.
 */
public final class BundledService {
    private BundledService() {}

    /** Returns a new instance of the first implementation; empty if its module is absent. */
    public static <T> Optional<T> of(Class<T> service) {
        String file = "/META-INF/services/" + service.getName();
        if (service.getResource(file) == null) {
            return Optional.empty();
        }
        return BundledText.rows(service, file).findFirst().map(name -> create(service, name));
    }

    private static <T> T create(Class<T> service, String name) {
        try {
            return Class.forName(name).asSubclass(service).getConstructor().newInstance();
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("cannot create " + name, broken);
        }
    }
}

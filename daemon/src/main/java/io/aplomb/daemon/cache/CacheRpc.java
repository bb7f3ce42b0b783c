package io.aplomb.daemon.cache;

import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import io.aplomb.host.control.PlatformJson;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The requests of cache replication between two daemons, on both sides. */
record CacheRpc(Peers.Connection connection) {
    private static final String LOG = "log";
    private static final String HOTTEST = "hottest";
    private static final String COPY = "copy";

    /**
     * A request for copies.
     *
     * @param required the invalidations that the copied cache must have applied
     */
    private record Copy(String configuration, Positions required, List<HotObject> objects) {}

    /** Sends log entries, and returns the positions of the receiver's log. */
    Positions send(List<InvalidationLog.Entry> entries) throws IOException {
        return call(
                LOG,
                PlatformJson.write(entries.toArray(InvalidationLog.Entry[]::new)),
                Positions.class);
    }

    /**
     * Returns the hot objects of the caches with a configuration; none if there are no such caches.
     */
    List<HotObject> hottest(String configuration) throws IOException {
        return List.of(call(HOTTEST, configuration, HotObject[].class));
    }

    /**
     * Returns copies of objects; none if their cache has not applied the required invalidations.
     */
    List<ObjectCopy> copy(String configuration, Positions required, List<HotObject> objects)
            throws IOException {
        return List.of(
                call(
                        COPY,
                        PlatformJson.write(new Copy(configuration, required, objects)),
                        ObjectCopy[].class));
    }

    private <T> T call(String operation, String argument, Class<T> response) throws IOException {
        return PlatformJson.read(
                connection.call(List.of(CacheReplication.SERVICE, operation, argument)), response);
    }

    /** Serves a request. */
    static String handle(List<String> arguments, InvalidationLog log, Collection<LocalCache> caches)
            throws IOException {
        String argument = arguments.size() == 2 ? arguments.getLast() : "";
        return PlatformJson.write(
                switch (argument.isEmpty() ? "" : arguments.getFirst()) {
                    case LOG -> {
                        log.receive(
                                List.of(
                                        PlatformJson.read(
                                                argument, InvalidationLog.Entry[].class)));
                        yield log.positions();
                    }
                    case HOTTEST -> localHottest(caches, argument).toArray(HotObject[]::new);
                    case COPY ->
                            localCopies(caches, PlatformJson.read(argument, Copy.class))
                                    .toArray(ObjectCopy[]::new);
                    default -> throw new IOException("unknown cache request");
                });
    }

    private static List<HotObject> localHottest(Collection<LocalCache> caches, String configuration)
            throws IOException {
        Optional<LocalCache> cache = find(caches, configuration);
        return cache.isPresent() ? cache.get().replica().hottest() : List.of();
    }

    private static List<ObjectCopy> localCopies(Collection<LocalCache> caches, Copy request)
            throws IOException {
        Optional<LocalCache> cache =
                find(caches, request.configuration())
                        .filter(found -> found.hasApplied(request.required()));
        return cache.isPresent() ? cache.get().replica().copy(request.objects()) : List.of();
    }

    private static Optional<LocalCache> find(Collection<LocalCache> caches, String configuration) {
        return caches.stream()
                .filter(
                        cache ->
                                !configuration.isEmpty()
                                        && cache.configuration().equals(configuration))
                .findFirst();
    }
}

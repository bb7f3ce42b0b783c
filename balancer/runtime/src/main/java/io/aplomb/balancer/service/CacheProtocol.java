package io.aplomb.balancer.service;

import static io.aplomb.host.rpc.Operation.EMPTY;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.api.cache.HotObject;
import io.aplomb.api.cache.ObjectCopy;
import io.aplomb.balancer.routing.cache.CacheReplica;
import io.aplomb.balancer.routing.cache.Caches;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.linux.nftables.Batch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The methods of {@link CacheReplica} as operations of a data plane, on both sides. */
final class CacheProtocol {
    private static final Operation<Take, CacheReplica.Batch> TAKE =
            new Operation<>("cache-take", Take.class, CacheReplica.Batch.class);
    private static final Operation<Invalidations, Empty> APPLY =
            new Operation<>("cache-apply", Invalidations.class, Empty.class);
    private static final Operation<Empty, Version> VERSION =
            new Operation<>("cache-version", Empty.class, Version.class);
    private static final Operation<Empty, HotObjects> HOTTEST =
            new Operation<>("cache-hottest", Empty.class, HotObjects.class);
    private static final Operation<HotObjects, HotObjects> MISSING =
            new Operation<>("cache-missing", HotObjects.class, HotObjects.class);
    private static final Operation<HotObjects, Copies> COPY =
            new Operation<>("cache-copy", HotObjects.class, Copies.class);
    private static final Operation<Add, Empty> ADD =
            new Operation<>("cache-add", Add.class, Empty.class);

    private record Take(long acknowledged) {}

    private record Invalidations(List<CacheInvalidation> all) {}

    private record Version(Optional<Long> number) {}

    private record HotObjects(List<HotObject> all) {}

    private record Copies(List<ObjectCopy> all) {}

    private record Add(List<ObjectCopy> copies, long version) {}

    private CacheProtocol() {}

    /** Adds handlers that use the caches of the current configuration, and fail if it has none. */
    static void addTo(Operations operations, Supplier<Caches> caches) {
        operations
                .on(TAKE, request -> replica(caches).take(request.acknowledged()))
                .on(
                        APPLY,
                        request -> {
                            replica(caches).apply(request.all());
                            return EMPTY;
                        })
                .on(VERSION, _ -> new Version(replica(caches).version()))
                .on(HOTTEST, _ -> new HotObjects(replica(caches).hottest()))
                .on(MISSING, request -> new HotObjects(replica(caches).missing(request.all())))
                .on(COPY, request -> new Copies(replica(caches).copy(request.all())))
                .on(
                        ADD,
                        request -> {
                            replica(caches).add(request.copies(), request.version());
                            return EMPTY;
                        });
    }

    private static CacheReplica replica(Supplier<Caches> caches) throws IOException {
        return caches.get().replica().orElseThrow(() -> new IOException("there is no cache"));
    }

    /** The caches of the process that a supervisor has serving at the time of each call. */
    record Remote(Supervisor supervisor) implements CacheReplica {
        @Override
        public Batch take(long acknowledged) throws IOException {
            return supervisor.caching().call(TAKE, new Take(acknowledged));
        }

        @Override
        public void apply(List<CacheInvalidation> invalidations) throws IOException {
            supervisor.caching().call(APPLY, new Invalidations(invalidations));
        }

        @Override
        public Optional<Long> version() throws IOException {
            return supervisor.caching().call(VERSION, EMPTY).number();
        }

        @Override
        public List<HotObject> hottest() throws IOException {
            return supervisor.caching().call(HOTTEST, EMPTY).all();
        }

        @Override
        public List<HotObject> missing(List<HotObject> offered) throws IOException {
            return supervisor.caching().call(MISSING, new HotObjects(offered)).all();
        }

        @Override
        public List<ObjectCopy> copy(List<HotObject> wanted) throws IOException {
            return supervisor.caching().call(COPY, new HotObjects(wanted)).all();
        }

        @Override
        public void add(List<ObjectCopy> copies, long version) throws IOException {
            supervisor.caching().call(ADD, new Add(copies, version));
        }
    }
}

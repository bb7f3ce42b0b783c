package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.files.FileBody;
import io.aplomb.balancer.routing.files.FileContent;
import io.aplomb.balancer.routing.files.Lookup;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/** Adapter that lets {@link CachedDownload} send a file, whose head the rules have prepared. */
record FileTransaction(FileContent content, Loop loop) implements CacheTransaction {
    @Override
    public Lookup lookup() {
        return Lookup.BYPASSED;
    }

    @Override
    public @Nullable String answeringCache() {
        return null;
    }

    @Override
    public boolean takesOver() {
        return true;
    }

    @Override
    public void respond(CacheClient client) {
        client.respond(new FileBody(content, loop.allocator(), loop::execute));
    }

    @Override
    public void store(String name, HttpHead response) {}

    @Override
    public void close() {}
}

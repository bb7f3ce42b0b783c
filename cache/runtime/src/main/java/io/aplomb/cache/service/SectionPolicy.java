package io.aplomb.cache.service;

import io.aplomb.balancer.model.CacheSection;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.base.Check;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientAction;
import io.aplomb.cache.policy.ClientAction.Step;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.policy.ObjectView;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.ByteRange;
import io.aplomb.cache.rules.CacheControl;
import io.aplomb.cache.rules.CacheStatus;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.Validators;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/**
 * The policy of a {@code cache} section for one request: RFC 9111 within the section's limits. A
 * request whose response is of no use to the cache is forwarded as if there were none.
 */
final class SectionPolicy implements Policy, Policy.Client {
    private static final ClientAction.Synth NOT_CACHED =
            new ClientAction.Synth(504, "Gateway Timeout");

    private final SectionTransaction transaction;
    private final CacheClient client;
    private @Nullable ClientRequest bound;

    SectionPolicy(SectionTransaction transaction, CacheClient client) {
        this.transaction = transaction;
        this.client = client;
    }

    @Override
    public Client client(ClientRequest request) {
        SectionPolicy steps = bound == null ? this : new SectionPolicy(transaction, client);
        steps.bound = request;
        return steps;
    }

    private ClientRequest request() {
        return Check.present(bound, "request");
    }

    @Override
    public ClientAction recv() {
        request().limits = transaction.limits();
        request().ignoreBusy = transaction.isOnlyIfCached();
        if (request().head.contains(ByteRange.RANGE)
                && request().head.methodToken() == HttpMethod.GET) {
            request().sliceBytes = transaction.section().settings().sliceBytes();
        }
        return client.canFetch() ? Step.HASH : Step.PIPE;
    }

    @Override
    public ClientAction hash() {
        request().key = transaction.key();
        return Step.LOOKUP;
    }

    /** Concurrent first visits must not share the session that the server opens for one of them. */
    @Override
    public ClientAction hit() {
        ObjectView object = Check.present(request().object, "object");
        return request().waited && object.head().first(FieldName.SET_COOKIE) != null
                ? Step.PIPE
                : Step.DELIVER;
    }

    @Override
    public ClientAction miss() {
        if (transaction.isOnlyIfCached()) {
            return NOT_CACHED; // RFC 9111 section 5.2.1.7
        }
        HttpHead head = request().head;
        boolean wantsPart =
                head.methodToken() == HttpMethod.HEAD
                        || head.contains(ByteRange.RANGE)
                        || (request().hitForMiss && Validators.isConditional(head));
        // A client must not be able to replace a stored response by a mark.
        boolean forbidsStoring = CacheControl.ofRequest(head).has("no-store");
        return (wantsPart && request().object == null) || forbidsStoring ? Step.PIPE : Step.FETCH;
    }

    @Override
    public ClientAction pass() {
        return request().parent == null ? Step.PIPE : Step.FETCH;
    }

    @Override
    public ClientAction pipe() {
        return Step.PIPE;
    }

    @Override
    public ClientAction purge() {
        return Step.FAIL;
    }

    @Override
    public ClientAction deliver() {
        ClientRequest request = request();
        CacheSection settings = transaction.section().settings();
        if (settings.addsCacheStatus()) {
            Lifetime lifetime = request.object == null ? null : request.object.lifetime();
            request.response.add(
                    CacheStatus.FIELD,
                    request.status.member(settings.name(), lifetime, request.nowMs()));
        }
        return Step.DELIVER;
    }

    @Override
    public ClientAction synth() {
        return Step.DELIVER;
    }

    @Override
    public Policy.Fetch fetch(BackendFetch fetch) {
        return new SectionFetch(
                transaction.caches(),
                transaction.section().settings().name(),
                fetch,
                client.newHead());
    }
}

package io.aplomb.cache.service;

import static java.util.Objects.requireNonNull;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.NginxCache;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientAction;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.CacheStatus;
import io.aplomb.cache.rules.Validators;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import java.net.URL;

/** The policy of nginx's {@code proxy_cache} for one request; see ngx_http_proxy_module. */
final class NginxPolicy implements Policy.Client {
    private static final VariableName LOCATION = variable(NginxCache.LOCATION);
    private static final VariableName KEY = variable(NginxCache.KEY);
    private static final VariableName URL = variable(NginxCache.URL);
    private static final VariableName BYPASS = variable(NginxCache.BYPASS);
    private static final VariableName STATUS = variable(NginxCache.STATUS);

    private final NginxCache zone;
    private final NginxCache.Location settings;
    private final ClientRequest request;
    private boolean updating;

    NginxPolicy(NginxCache zone, ClientRequest request) {
        this.zone = zone;
        this.request = request;
        settings =
                zone.locations()
                        .get(
                                request.context.variables().get(LOCATION)
                                                instanceof Value.IntValue(long index)
                                        ? (int) index
                                        : 0);
    }

    private static VariableName variable(String name) {
        return requireNonNull(VariableName.parse(name));
    }

    private String text(VariableName name) {
        return request.context.variables().get(name) instanceof Value.TextValue(String text)
                ? text
                : "";
    }

    /** A request that bypasses the lookup may still store its response. */
    @Override
    public ClientAction recv() {
        HttpHead head = request.head;
        request.alwaysMiss = request.context.variables().get(BYPASS) != null;
        request.sliceBytes = settings.sliceBytes();
        request.ignoreBusy = settings.lock().timeoutMs() == 0;
        request.maxWaitMs = settings.lock().timeoutMs();
        request.maxBusyMs = settings.lock().ageMs();
        request.awaitsRefresh = !settings.updatesInBackground();
        boolean cacheable =
                (head.methodToken() == HttpMethod.GET || head.methodToken() == HttpMethod.HEAD)
                        && !head.isUpgrade()
                        && !Validators.hasServerCondition(head)
                        && Framing.ofRequest(head) == BodyKind.NONE;
        return cacheable && !text(KEY).isEmpty() ? ClientAction.Step.HASH : ClientAction.Step.PIPE;
    }

    @Override
    public ClientAction hash() {
        request.key = text(KEY);
        return ClientAction.Step.LOOKUP;
    }

    @Override
    public ClientAction hit() {
        updating = request.status == CacheStatus.STALE && !request.refreshes;
        return ClientAction.Step.DELIVER;
    }

    @Override
    public ClientAction miss() {
        publishStatus();
        return ClientAction.Step.FETCH;
    }

    @Override
    public ClientAction pass() {
        return ClientAction.Step.FETCH;
    }

    @Override
    public ClientAction pipe() {
        return ClientAction.Step.PIPE;
    }

    @Override
    public ClientAction purge() {
        return ClientAction.Step.FAIL;
    }

    @Override
    public ClientAction deliver() {
        publishStatus();
        request.response.remove(NginxFetch.ACCEL_EXPIRES);
        if (request.status.isHit()) {
            // nginx adds no Age.
            request.response.remove(FieldName.AGE);
        }
        return ClientAction.Step.DELIVER;
    }

    private void publishStatus() {
        String status =
                switch (request.status) {
                    case HIT, COLLAPSED -> "HIT";
                    case STALE -> updating ? "UPDATING" : "STALE";
                    case MISS -> request.alwaysMiss ? "BYPASS" : "MISS";
                    case REVALIDATED, EXPIRED, BYPASS -> request.status.name();
                };
        request.context.variables().set(STATUS, Value.of(status));
    }

    @Override
    public ClientAction synth() {
        return ClientAction.Step.DELIVER;
    }

    @Override
    public Policy.Fetch fetch(BackendFetch fetch) {
        fetch.url = "http://" + text(URL);
        fetch.keepsStored = request.alwaysMiss;
        return new NginxFetch(settings, zone.inactiveMs(), fetch);
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.BackendPart.HttpReuse;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.HashType;
import io.aplomb.balancer.model.Holding;
import io.aplomb.balancer.model.PersistRule;
import io.aplomb.balancer.model.Resilience;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.model.ServersFile;
import io.aplomb.balancer.model.StickRule;
import io.aplomb.balancer.model.UseServer;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a section being read says about its servers; HAProxy 2.6's defaults at first. */
final class BackendDraft {

    /** {@code retries} when nothing is said (manual 4.2 "retries"). */
    private static final int DEFAULT_RETRIES = 3;

    Balance balance = new Balance.RoundRobin();
    HashType hashType = HashType.DEFAULT;
    final List<ServerDraft> servers = new ArrayList<>();
    final List<UseServer> useServers = new ArrayList<>();
    final List<Word> namedServers = new ArrayList<>();
    @Nullable CookiePersistence cookie;
    boolean dynamicCookie;
    @Nullable String dynamicCookieKey;
    @Nullable String rdpCookie;
    final List<PersistRule> persistRules = new ArrayList<>();
    final List<StickRule> stickRules = new ArrayList<>();
    CheckDraft check = new CheckDraft();
    int retries = DEFAULT_RETRIES;
    Set<RetryCondition> retryOn = Set.of(RetryCondition.CONN_FAILURE);
    int redispatchInterval;
    Resilience.@Nullable Ejection ejection;
    Resilience.@Nullable Breaker breaker;
    Resilience.@Nullable Budget budget;
    int fullConn;

    /** Null until a line speaks of it. */
    @Nullable HttpReuse httpReuse;

    @Nullable String serverStateName;

    /** {@code load-server-state-from-file}: global, local or none. */
    String serverStateOrigin = "none";

    @Nullable ServersFile serversFile;

    /** What {@code default-server} had said when {@code servers-file} came. */
    ServerDraft defaultOfFile = new ServerDraft();

    /** The word that names the {@code fcgi-app} section. */
    @Nullable Word fastCgiApp;

    /** Where requests go that no cookie sends elsewhere; null when servers are balanced. */
    @Nullable ServerDraft dispatch;

    boolean transparent;

    /** Then {@code dispatch} and {@code option transparent} have no effect. */
    boolean balanceGiven;

    @Nullable Holding hold;
    ConnectOptions.@Nullable Source source;
    SocketDraft sockets = new SocketDraft();
    ServerDraft defaultServer = new ServerDraft();

    /** The one server that gets what is not bound to another, or null. */
    @Nullable ServerDraft onlyTarget() {
        if (balanceGiven) {
            return null;
        }
        return dispatch == null && transparent ? DispatchDirectives.transparent() : dispatch;
    }

    @Nullable Resilience resilience() {
        return ejection == null && breaker == null && budget == null
                ? null
                : new Resilience(ejection, breaker, budget);
    }

    /** What a section inherits; servers, stick lines and server choices are its own. */
    BackendDraft copy() {
        BackendDraft copy = new BackendDraft();
        copy.balance = balance;
        copy.balanceGiven = balanceGiven;
        copy.transparent = transparent;
        copy.hashType = hashType;
        copy.cookie = cookie;
        copy.dynamicCookie = dynamicCookie;
        copy.dynamicCookieKey = dynamicCookieKey;
        copy.rdpCookie = rdpCookie;
        copy.check = check.copy();
        copy.retries = retries;
        copy.retryOn = retryOn;
        copy.ejection = ejection;
        copy.breaker = breaker;
        copy.budget = budget;
        copy.redispatchInterval = redispatchInterval;
        copy.fullConn = fullConn;
        copy.httpReuse = httpReuse;
        copy.serverStateName = serverStateName;
        copy.serverStateOrigin = serverStateOrigin;
        copy.hold = hold;
        copy.source = source;
        copy.sockets = sockets.copy();
        copy.defaultServer = defaultServer.copy();
        return copy;
    }

    /** Its servers get no checks, and no way to a server is left: no rule would guard it. */
    void disable() {
        servers.forEach(server -> server.disabled = true);
        persistRules.clear();
        dispatch = null;
        transparent = false;
        serversFile = null;
        serverStateOrigin = "none";
    }
}

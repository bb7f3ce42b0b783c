package io.aplomb.balancer.observability.stats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.balancer.state.RunningProxies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handler for statistics page requests (configuration manual 4.2, "stats ..."). The caller has
 * already applied authentication and the {@code stats http-request} rules. Thread-safe and
 * non-blocking.
 */
public final class StatsService {

    private final SnapshotReader reader;
    private final ServerControl control;

    public StatsService(SnapshotReader reader, ServerControl control) {
        this.reader = reader;
        this.control = control;
    }

    /**
     * A request for the page.
     *
     * @param method GET, POST or HEAD, which is handled like GET; the caller omits the body
     * @param target path and query, starting with the page's {@code stats uri}
     * @param body the POST body, or null if it is incomplete
     */
    public record Request(String method, String target, byte @Nullable [] body) {}

    /**
     * Returns the response to a request.
     *
     * @param proxy the proxy that owns the page
     * @param client the context for evaluating {@code stats admin} conditions
     */
    public StatsResponse respond(
            RunningProxies proxies, Proxy proxy, Request request, SampleContext client) {
        StatsPage page = proxy.stats();
        String target = request.target();
        StatsQuery query =
                StatsQuery.parse(target.substring(Math.min(page.uri().length(), target.length())));
        boolean admin = isAdmin(page, client);
        return request.method().equals("POST")
                ? performAction(proxies, page, query, admin, request.body())
                : show(proxies, proxy, query, admin);
    }

    private static boolean isAdmin(StatsPage page, SampleContext client) {
        for (StatsPage.AdminRule rule : page.adminWhen()) {
            Condition condition = rule.condition();
            if (condition == null || condition.holds(client)) {
                return true;
            }
        }
        return false;
    }

    private StatsResponse show(
            RunningProxies proxies, Proxy proxy, StatsQuery query, boolean admin) {
        StatsPage page = proxy.stats();
        StatsSnapshot all = reader.read(proxies);
        List<ProxyRows> shown =
                all.proxies().stream()
                        .filter(rows -> inScope(page, proxy, rows.proxy().name()))
                        .filter(rows -> query.shows(rows.proxy().name()))
                        .toList();
        StatsSnapshot snapshot = new StatsSnapshot(shown, all.process());
        StatsFilter filter =
                new StatsFilter(-1, -1, -1, query.upOnly(), query.withoutMaintenance());
        String body =
                switch (query.form()) {
                    case HTML -> new HtmlPage(page, query, snapshot, admin).write();
                    case CSV -> StatsText.csv(snapshot, filter);
                    case TYPED -> StatsText.typed(snapshot, filter, false);
                    case JSON -> StatsJson.stats(snapshot, filter);
                    case JSON_SCHEMA -> StatsJson.schema();
                };
        String contentType = query.form().contentType();
        if (page.refreshSeconds() > 0 && !query.noRefresh()) {
            String seconds = Long.toString(page.refreshSeconds());
            return StatsResponse.text(
                    200, contentType, body, new StatsResponse.Field("refresh", seconds));
        }
        return StatsResponse.text(200, contentType, body);
    }

    /** Applies "stats scope" (manual 4.2), in which a dot denotes the page's own proxy. */
    private static boolean inScope(StatsPage page, Proxy own, String name) {
        return page.scopes().isEmpty()
                || page.scopes().contains(name)
                || (page.scopes().contains(".") && own.name().equals(name));
    }

    private StatsResponse performAction(
            RunningProxies proxies,
            StatsPage page,
            StatsQuery query,
            boolean admin,
            byte @Nullable [] body) {
        ActionResult result;
        if (!admin) {
            result = ActionResult.DENY;
        } else if (body == null) {
            result = ActionResult.EXCD;
        } else {
            result = AdminForm.parse(new String(body, UTF_8)).perform(proxies, control);
        }
        String location =
                page.uri() + ";st=" + result + query.link(query.upOnly(), query.noRefresh(), "");
        return StatsResponse.text(
                303, "text/plain", "", new StatsResponse.Field("location", location));
    }
}

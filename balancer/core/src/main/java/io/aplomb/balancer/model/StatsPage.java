package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.GuardedList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code stats} lines of a proxy.
 *
 * @param uri the URI prefix, {@code /haproxy?stats} by default
 * @param refreshSeconds 0 for none
 * @param users the {@code stats auth} pairs; empty for no authentication
 * @param scopes the proxies shown, or empty for all; {@code .} is the proxy itself
 * @param adminWhen admin actions are allowed if one of these holds; a null condition always holds
 * @param access the {@code stats http-request} rules, in order
 */
public record StatsPage(
        boolean enabled,
        String uri,
        @Nullable String realm,
        long refreshSeconds,
        List<Credentials> users,
        boolean hideVersion,
        boolean showLegends,
        boolean showModules,
        @Nullable String showNode,
        @Nullable String showDescription,
        List<String> scopes,
        List<AdminRule> adminWhen,
        GuardedList<Rule<HttpAction>> access) {

    /** A disabled statistics page. */
    public static final StatsPage NONE =
            new StatsPage(
                    false,
                    "/haproxy?stats",
                    null,
                    0,
                    List.of(),
                    false,
                    false,
                    false,
                    null,
                    null,
                    List.of(),
                    List.of(),
                    GuardedList.of(List.of(), Rule::condition));

    public StatsPage {
        users = List.copyOf(users);
        scopes = List.copyOf(scopes);
        adminWhen = List.copyOf(adminWhen);
    }

    /** {@code stats auth USER:PASSWORD}. */
    public record Credentials(String user, String password) {}

    /** {@code stats admin if|unless CONDITION}. */
    public record AdminRule(@Nullable Condition condition) {}
}

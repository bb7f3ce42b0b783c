package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.GuardedList;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mutable state of a section's {@code stats} lines, any of which enables the page. */
final class StatsDraft {

    /** The token that enabled the page; null while it is disabled. */
    @Nullable ConfigToken enabledAt;

    /** The last {@code stats admin} line. */
    @Nullable ConfigToken adminAt;

    /**
     * Whether the defaults that these lines replace, directly or indirectly, had users or access
     * rules.
     */
    boolean replacesProtected;

    String uri = StatsPage.NONE.uri();
    @Nullable String realm;
    long refreshSeconds;
    boolean hideVersion;
    boolean showLegends;
    boolean showModules;
    @Nullable String showNode;
    @Nullable String showDescription;
    final List<StatsPage.Credentials> users = new ArrayList<>();
    final List<String> scopes = new ArrayList<>();
    final List<StatsPage.AdminRule> adminWhen = new ArrayList<>();
    final List<Rule<HttpAction>> access = new ArrayList<>();

    /** Enables the page and records the first line that did so, for diagnostics. */
    void turnOn(ConfigToken at) {
        if (enabledAt == null) {
            enabledAt = at;
        }
    }

    /** Returns whether the page has neither users nor access rules. */
    boolean isOpen() {
        return users.isEmpty() && access.isEmpty();
    }

    /** Returns an empty draft that replaces this inherited one. */
    StatsDraft replacement() {
        StatsDraft empty = new StatsDraft();
        empty.replacesProtected = replacesProtected || !isOpen();
        return empty;
    }

    StatsPage build() {
        if (enabledAt == null) {
            return StatsPage.NONE;
        }
        return new StatsPage(
                true,
                uri,
                realm,
                refreshSeconds,
                users,
                hideVersion,
                showLegends,
                showModules,
                showNode,
                showDescription,
                scopes,
                adminWhen,
                GuardedList.of(access, Rule::condition));
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code stats} lines of a section being read; any of them turns the page on. */
final class StatsDraft {

    /** Where the page was turned on; null while it is off. */
    @Nullable Word enabledAt;

    /** The last {@code stats admin} line. */
    @Nullable Word adminAt;

    /** Defaults that these lines replace, directly or not, had accounts or access rules. */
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

    /** Turns the page on; the first line that did stays the one to point at. */
    void turnOn(Word at) {
        if (enabledAt == null) {
            enabledAt = at;
        }
    }

    /** Whether it has neither accounts nor access rules. */
    boolean isOpen() {
        return users.isEmpty() && access.isEmpty();
    }

    /** An empty draft to take the place of this inherited one. */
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
                access);
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.StatsPage;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;

/** Handlers for the {@code stats ...} lines of a proxy (manual 4.2 "stats"). */
final class StatsDirectives {

    private static final int MAX_CREDENTIALS = 1_000;

    private final LoadContext load;

    StatsDirectives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        turnsOn(registry, "enable", (line, stats) -> {});
        turnsOn(registry, "uri", (line, stats) -> stats.uri = line.text("a URI prefix"));
        turnsOn(registry, "realm", (line, stats) -> stats.realm = line.text("a realm"));
        turnsOn(
                registry,
                "refresh",
                (line, stats) -> stats.refreshSeconds = line.timeInSecondsMs("a time") / 1_000);
        turnsOn(registry, "auth", StatsDirectives::auth);
        turnsOn(registry, "scope", (line, stats) -> stats.scopes.add(line.text("a proxy's name")));
        turnsOn(registry, "hide-version", (line, stats) -> stats.hideVersion = true);
        turnsOn(registry, "show-legends", (line, stats) -> stats.showLegends = true);
        turnsOn(registry, "show-modules", (line, stats) -> stats.showModules = true);
        turnsOn(
                registry,
                "show-node",
                (line, stats) ->
                        stats.showNode = line.hasNext() ? line.text("a name") : nodeName());
        turnsOn(
                registry,
                "show-desc",
                (line, stats) ->
                        stats.showDescription =
                                line.hasNext()
                                        ? ByteStrings.decodeUtf8(line.restText("a text"))
                                        : description());
        registry.on("stats admin", this::admin);
    }

    private void turnsOn(Registry<ProxyDraft> registry, String token, Handler<StatsDraft> handler) {
        registry.on(
                "stats " + token,
                (line, proxy) -> {
                    handler.read(line, proxy.ownStats());
                    line.ignoreRest();
                    proxy.ownStats().turnOn(line.keyword());
                });
    }

    private void admin(Line line, ProxyDraft proxy) throws InvalidLineException {
        Condition condition =
                load.expressions().optionalCondition(line, proxy, EvaluationStage.REQUEST);
        if (condition == null) {
            throw line.missing("'if' or 'unless' with a condition");
        }
        proxy.ownStats().adminWhen.add(new StatsPage.AdminRule(condition));
        proxy.ownStats().adminAt = line.keyword();
        proxy.ownStats().turnOn(line.keyword());
    }

    private static void auth(Line line, StatsDraft stats) throws InvalidLineException {
        ConfigToken token = line.take("USER:PASSWORD");
        // Stricter than HAProxy: a truncated password, or the ":" left by two unset variables,
        // protects nothing.
        line.end();
        int colon = token.text().indexOf(':');
        if (colon <= 0 || stats.users.size() >= MAX_CREDENTIALS) {
            throw line.error(token, "expected USER:PASSWORD");
        }
        String user = token.text().substring(0, colon);
        String password = token.text().substring(colon + 1);
        stats.users.add(new StatsPage.Credentials(user, password));
        if (password.equalsIgnoreCase(user) || password.length() < 4) {
            line.warning(
                    token,
                    "the password of '%s' is easy to guess".formatted(user),
                    "choose a long random password");
        }
    }

    private String nodeName() {
        String node = load.global().node;
        return node == null ? load.options().hostName() : node;
    }

    private String description() {
        String description = load.global().description;
        return description == null ? "" : description;
    }
}

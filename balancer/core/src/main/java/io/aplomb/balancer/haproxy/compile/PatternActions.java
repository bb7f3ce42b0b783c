package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.HttpAction.ChangePatterns.Change;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsers for the actions that modify maps and ACL files (manual 4.2 "http-request set-map"). */
final class PatternActions {

    private final LoadContext load;

    PatternActions(LoadContext load) {
        this.load = load;
    }

    void maps(List<ActionTable<HttpAction>> tables) {
        for (ActionTable<HttpAction> table : tables) {
            table.on("set-map", (line, site) -> action(line, site, Change.SET));
            table.on("del-map", (line, site) -> action(line, site, Change.DELETE));
            table.on("del-acl", (line, site) -> action(line, site, Change.DELETE));
        }
    }

    void additions(List<ActionTable<HttpAction>> tables) {
        for (ActionTable<HttpAction> table : tables) {
            table.on("add-acl", (line, site) -> action(line, site, Change.ADD));
        }
    }

    private HttpAction action(Line line, ActionParseContext site, Change change)
            throws InvalidLineException {
        if (site.argument().isEmpty()) {
            throw line.error(
                    line.last(),
                    "missing file name",
                    "write: %s(FILE)".formatted(line.last().text()));
        }
        PatternSet patterns = load.expressions().patterns().named(site.argument());
        LogFormat key = load.expressions().format(line, line.take("a key"), site.point());
        @Nullable LogFormat value =
                change == Change.SET
                        ? load.expressions().format(line, line.take("a value"), site.point())
                        : null;
        return new HttpAction.ChangePatterns(change, patterns, key, value);
    }
}

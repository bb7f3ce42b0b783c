package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translator of {@code error_page}. */
record ErrorPages(SectionDraft rules, NginxDiagnostics findings) {
    private static final String NAME = "error_page";
    private static final String RECURSIVE = "recursive_error_pages";

    /**
     * Writes the rule that selects a block's pages, unless they are those that already apply.
     *
     * @param current the block whose pages apply, or null for none
     */
    void write(Level level, @Nullable Level current, RuleCondition guard, Interpolator text)
            throws InvalidLineException {
        List<Directive> lines = level.all(NAME);
        boolean recursive = level.isOn(RECURSIVE, false);
        if (lines.isEmpty()
                || (current != null
                        && lines.equals(current.all(NAME))
                        && recursive == current.isOn(RECURSIVE, false))) {
            return;
        }
        Map<Integer, Page> pages = new HashMap<>();
        for (Directive line : lines) {
            read(line, text, pages);
        }
        rules.add(
                guard,
                lines.getFirst().name(),
                formats -> {
                    Map<Integer, SiteAction.ErrorPage> compiled = new HashMap<>();
                    for (Map.Entry<Integer, Page> each : pages.entrySet()) {
                        Page page = each.getValue();
                        compiled.put(
                                each.getKey(),
                                new SiteAction.ErrorPage(
                                        formats.message(page.target()), page.sent()));
                    }
                    return new SiteAction.UseErrorPages(compiled, recursive);
                });
    }

    private record Page(String target, int sent) {}

    private void read(Directive line, Interpolator text, Map<Integer, Page> pages)
            throws InvalidLineException {
        List<ConfigToken> tokens = new ArrayList<>(line.arguments());
        String target = text.format(tokens.removeLast());
        int sent = -1;
        if (tokens.size() > 1 && tokens.getLast().text().startsWith("=")) {
            ConfigToken change = tokens.removeLast();
            sent =
                    change.is("=")
                            ? 0
                            : Quantities.number(
                                    change, change.text().substring(1), 200, 599, findings);
        }
        for (ConfigToken token : tokens) {
            int status = Quantities.number(token, token.text(), 300, 599, findings);
            pages.putIfAbsent(status, new Page(target, sent < 0 ? status : sent));
        }
    }
}

package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.base.Check;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Registry of the actions of a rule set and their parsers.
 *
 * @param <A> the action type
 */
final class ActionTable<A> {

    private final String keyword;
    private final Map<String, ActionReader<? extends A>> readers = new HashMap<>();
    private final Map<String, ActionReader<? extends A>> numbered = new HashMap<>();
    private final Set<String> names = new TreeSet<>();

    ActionTable(String keyword) {
        this.keyword = keyword;
    }

    ActionTable<A> on(String action, ActionReader<? extends A> reader) {
        Check.state(readers.put(action, reader) == null, action);
        return this;
    }

    /**
     * Registers actions whose names end in a number, which the reader receives as its argument.
     *
     * @param listed the number of such actions by default; the configuration may enable more
     */
    ActionTable<A> onNumbered(String prefix, int listed, ActionReader<? extends A> reader) {
        Check.state(numbered.put(prefix, reader) == null, prefix);
        for (int number = 0; number < listed; number++) {
            names.add(prefix + number);
        }
        return this;
    }

    /** Registers this table's reader for an action in another table. */
    void share(String action, ActionTable<A> other) {
        other.on(action, Check.present(readers.get(action), action));
    }

    Set<String> actions() {
        Set<String> all = new TreeSet<>(readers.keySet());
        all.addAll(names);
        return all;
    }

    /** Parses the next token as an action with its arguments, up to the condition. */
    A read(Line line, ProxyDraft proxy, EvaluationStage point) throws InvalidLineException {
        ConfigToken token = line.take("an action");
        String text = token.text();
        int open = text.indexOf('(');
        String name = open > 0 ? text.substring(0, open) : text;
        if (open > 0 && !text.endsWith(")")) {
            throw line.error(token, "missing ')' in '%s'".formatted(text));
        }
        String argument = open > 0 ? text.substring(open + 1, text.length() - 1) : "";
        ActionReader<? extends A> reader = readers.get(name);
        if (reader == null) {
            String prefix = name.replaceFirst("[0-9]+$", "");
            argument = name.substring(prefix.length());
            reader = argument.isEmpty() ? null : numbered.get(prefix);
        }
        if (reader == null) {
            throw line.unknown(token, "'" + keyword + "' action", actions());
        }
        return reader.read(line, new ActionParseContext(proxy, point, argument));
    }
}

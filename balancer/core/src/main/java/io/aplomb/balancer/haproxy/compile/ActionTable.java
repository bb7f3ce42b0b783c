package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.UsePoint;
import io.aplomb.base.Check;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The actions of a rule set and who reads them.
 *
 * @param <A> the kind of action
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
     * Actions whose names end with a number, which the reader gets as its argument.
     *
     * @param listed how many there are unless the configuration asks for more
     */
    ActionTable<A> onNumbered(String prefix, int listed, ActionReader<? extends A> reader) {
        Check.state(numbered.put(prefix, reader) == null, prefix);
        for (int number = 0; number < listed; number++) {
            names.add(prefix + number);
        }
        return this;
    }

    /** The other table reads this action as this one does. */
    void share(String action, ActionTable<A> other) {
        other.on(action, Check.present(readers.get(action), action));
    }

    Set<String> actions() {
        Set<String> all = new TreeSet<>(readers.keySet());
        all.addAll(names);
        return all;
    }

    /** Reads the next word as an action with its arguments, up to the condition. */
    A read(Line line, ProxyDraft proxy, UsePoint point) throws Refusal {
        Word word = line.take("an action");
        String text = word.text();
        int open = text.indexOf('(');
        String name = open > 0 ? text.substring(0, open) : text;
        if (open > 0 && !text.endsWith(")")) {
            throw line.error(word, "missing ')' in '%s'".formatted(text));
        }
        String argument = open > 0 ? text.substring(open + 1, text.length() - 1) : "";
        ActionReader<? extends A> reader = readers.get(name);
        if (reader == null) {
            String prefix = name.replaceFirst("[0-9]+$", "");
            argument = name.substring(prefix.length());
            reader = argument.isEmpty() ? null : numbered.get(prefix);
        }
        if (reader == null) {
            throw line.unknown(word, "'" + keyword + "' action", actions());
        }
        return reader.read(line, new RuleSite(proxy, point, argument));
    }
}

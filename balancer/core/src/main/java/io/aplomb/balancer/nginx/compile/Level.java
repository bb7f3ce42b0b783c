package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Directives of a block and of its enclosing blocks. A block inherits a directive only if it has none of that name: one {@code proxy_set_header} in a location replaces all of the server's. */
record Level(@Nullable Level outer, List<Directive> own) {

    Level {
        own = List.copyOf(own);
    }

    Level inside(Directive block) {
        return new Level(this, block.inside());
    }

    /** Returns all effective directives with this name. */
    List<Directive> all(String name) {
        List<Directive> found = own.stream().filter(each -> each.is(name)).toList();
        return found.isEmpty() && outer != null ? outer.all(name) : found;
    }

    /** Returns the last effective directive with this name. */
    Optional<Directive> one(String name) {
        List<Directive> all = all(name);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** Returns the first argument of the last effective directive with this name. */
    Optional<Word> value(String name) {
        return one(name).map(directive -> directive.at(0));
    }

    boolean isOn(String name, boolean otherwise) {
        return value(name).map(word -> word.text().equalsIgnoreCase("on")).orElse(otherwise);
    }

    long timeMs(String name, long otherwiseMs, Findings findings) throws Refusal {
        Optional<Word> word = value(name);
        return word.isEmpty() ? otherwiseMs : Quantities.timeMs(word.get(), findings);
    }

    long bytes(String name, long otherwise, Findings findings) throws Refusal {
        Optional<Word> word = value(name);
        return word.isEmpty() ? otherwise : Quantities.bytes(word.get(), findings);
    }
}

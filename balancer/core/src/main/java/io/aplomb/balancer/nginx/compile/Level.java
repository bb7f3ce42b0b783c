package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The directives of a block and of those around it. A block inherits a directive only if it has
 * none of that name itself: one {@code proxy_set_header} in a location replaces all of the
 * server's.
 */
record Level(@Nullable Level outer, List<Directive> own) {

    Level {
        own = List.copyOf(own);
    }

    Level inside(Directive block) {
        return new Level(this, block.inside());
    }

    /** All directives of a name that are in force. */
    List<Directive> all(String name) {
        List<Directive> found = own.stream().filter(each -> each.is(name)).toList();
        return found.isEmpty() && outer != null ? outer.all(name) : found;
    }

    /** The last of them. */
    Optional<Directive> one(String name) {
        List<Directive> all = all(name);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** Its first argument. */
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

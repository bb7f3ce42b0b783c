package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One row of the directive table.
 *
 * @param contexts the blocks that allow it
 * @param minArguments the minimum number of arguments
 * @param maxArguments the maximum number of arguments
 * @param note an explanation or an alternative; may be empty
 */
record DirectiveSpec(
        Set<DirectiveContext> contexts,
        String name,
        int minArguments,
        int maxArguments,
        Status status,
        String note) {

    DirectiveSpec {
        contexts = Set.copyOf(contexts);
    }

    /** Returns whether these are the default arguments of a directive that is otherwise refused. */
    boolean isDefault(List<String> arguments) {
        return note.toLowerCase(Locale.ROOT)
                .endsWith(
                        "only the default, %s, is accepted"
                                .formatted(String.join(" ", arguments).toLowerCase(Locale.ROOT)));
    }
}

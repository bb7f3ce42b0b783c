package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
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
}

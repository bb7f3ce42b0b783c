package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.SampleContext;
import java.util.Collections;
import java.util.List;

/**
 * A named ACL: holds when any of its criteria does. For any thread once its section is read.
 *
 * @param name case matters
 * @param criteria not copied: a later {@code acl} line adds to it, also for the rules above that
 *     line
 */
public record Acl(String name, List<Criterion> criteria) {

    /** Only its {@link AclTable} may add. */
    public Acl {
        criteria = Collections.unmodifiableList(criteria);
    }

    /** Tests the criteria in order until one holds. */
    public Outcome test(SampleContext context) {
        Outcome all = Outcome.FAILS;
        for (int i = 0; i < criteria.size(); i++) {
            Outcome one = criteria.get(i).test(context);
            if (one == Outcome.HOLDS) {
                return one;
            }
            all = one == Outcome.UNDECIDED ? one : all;
        }
        return all;
    }
}

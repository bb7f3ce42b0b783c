package io.aplomb.balancer.expr.keyword;

import io.aplomb.balancer.expr.acl.AclKeywords;
import io.aplomb.balancer.expr.acl.PredefinedAcls;
import io.aplomb.balancer.expr.convert.Converters;
import io.aplomb.balancer.expr.fetch.Fetches;
import io.aplomb.balancer.expr.log.LogVariable;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Lists of the keywords that this module implements, for keyword tables and documentation. */
public final class SampleKeywords {

    private SampleKeywords() {}

    /** Returns the names of all fetches, including aliases. */
    public static NavigableSet<String> fetches() {
        return Fetches.names();
    }

    /** Returns the names of all converters. */
    public static NavigableSet<String> converters() {
        return Converters.names();
    }

    /** Returns the unsupported HAProxy converters, each with the reason. */
    public static Map<String, String> unavailableConverters() {
        return Converters.unavailable();
    }

    /** Returns the ACL keywords that combine a fetch and a match, such as {@code path_beg}. */
    public static NavigableSet<String> aclKeywords() {
        return AclKeywords.names();
    }

    /** Returns the names of the predefined ACLs, such as {@code METH_GET}. */
    public static NavigableSet<String> predefinedAcls() {
        return PredefinedAcls.names();
    }

    /** Returns the log format variables, without the percent sign. */
    public static NavigableSet<String> logVariables() {
        NavigableSet<String> names = new TreeSet<>();
        Arrays.stream(LogVariable.values()).map(LogVariable::keyword).forEach(names::add);
        return names;
    }
}

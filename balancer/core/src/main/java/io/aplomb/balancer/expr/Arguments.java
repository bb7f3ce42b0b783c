package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.pattern.PatternSets;
import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Arguments of one use of a fetch or converter, validated against its parameters. Reading an
 * argument as the wrong type throws {@link IllegalStateException}.
 */
public final class Arguments {

    private final List<@Nullable Object> values;
    private final SampleResources resources;
    private final PatternSets patterns;
    private final SourcePosition position;
    private final Function<String, @Nullable CompiledFetch> acls;

    public Arguments(
            List<@Nullable Object> values,
            SampleResources resources,
            PatternSets patterns,
            Function<String, @Nullable CompiledFetch> acls,
            SourcePosition position) {
        this.values = Collections.unmodifiableList(new ArrayList<>(values));
        this.resources = resources;
        this.patterns = patterns;
        this.position = position;
        this.acls = acls;
    }

    /** Returns whether the argument is present. */
    public boolean has(int index) {
        return index < values.size() && values.get(index) != null;
    }

    /**
     * Returns a string argument, which may also be a reference, a regular expression or a map path.
     */
    public String text(int index) {
        return as(String.class, index);
    }

    /** Returns a string argument, or the fallback if it is absent. */
    public String text(int index, String fallback) {
        return has(index) ? text(index) : fallback;
    }

    /** Returns a string argument, or null if it is absent. */
    public @Nullable String textOrNull(int index) {
        return has(index) ? text(index) : null;
    }

    /** Returns a numeric argument: an integer, a delay in milliseconds or a size in bytes. */
    public long integer(int index) {
        return as(Long.class, index);
    }

    /** Returns a numeric argument, or the fallback if it is absent. */
    public long integer(int index, long fallback) {
        return has(index) ? integer(index) : fallback;
    }

    /** Returns an address argument. */
    public IpAddress address(int index) {
        return as(IpAddress.class, index);
    }

    /** Returns a variable name argument. */
    public VariableName variable(int index) {
        return as(VariableName.class, index);
    }

    /** Returns the provider of files that expressions refer to. */
    public SampleResources resources() {
        return resources;
    }

    /** Returns the configuration's maps and pattern sets. */
    public PatternSets patterns() {
        return patterns;
    }

    /**
     * Returns the named ACL of the current section as a boolean fetch, or null if there is none.
     */
    public @Nullable CompiledFetch acl(String name) {
        return acls.apply(name);
    }

    /** Returns the source position of the expression. */
    public SourcePosition position() {
        return position;
    }

    private <T> T as(Class<T> type, int index) {
        Object value = index < values.size() ? values.get(index) : null;
        if (!type.isInstance(value)) {
            throw new IllegalStateException(
                    "argument " + index + " is not a " + type.getSimpleName());
        }
        return type.cast(value);
    }
}

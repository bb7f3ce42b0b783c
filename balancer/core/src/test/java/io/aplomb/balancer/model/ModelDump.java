package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.pattern.PatternSet;
import io.aplomb.balancer.expr.pattern.PatternSets;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.base.Bytes;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.testkit.RecordDump;
import org.jspecify.annotations.Nullable;

/**
 * Renders a model as indented lines, one per record component. It omits components that are null,
 * empty, false or 0, so that the output shows what a configuration sets.
 */
public final class ModelDump {

    private ModelDump() {}

    public static String of(Record model) {
        return RecordDump.of(model, ModelDump::simpleText, ModelDump::isOmitted);
    }

    /** Returns the one-line text of a simple value, or null for other values. */
    private static @Nullable String simpleText(Object value) {
        return switch (value) {
            case LogFormat format -> "`" + format.source() + "`";
            case Condition.Disjunction condition ->
                    (condition.unless() ? "unless " : "if ") + condition.source();
            case SampleExpression expression -> expression.source();
            case EndpointSpec endpoint -> endpoint.text();
            case IpAddress address -> address.toString();
            case IpNetwork network -> network.toString();
            case Bytes bytes -> bytes.length() + " bytes";
            case CompiledRegex pattern -> "/" + pattern.pattern() + "/";
            case PatternSet patterns -> patterns.file();
            default -> null;
        };
    }

    private static boolean isOmitted(Object value) {
        return switch (value) {
            case SocketOptions options -> options.equals(SocketOptions.NONE);
            case ListenOptions options -> options.equals(ListenOptions.NONE);
            case ConnectOptions options -> options.equals(ConnectOptions.NONE);
            case KernelTuning tuning -> tuning.equals(KernelTuning.NONE);
            case ProcessLimits limits -> limits.equals(ProcessLimits.NONE);
            case SourcePosition _ -> true;
            case Lifecycle lifecycle -> lifecycle.equals(Lifecycle.DEFAULT);
            case RuntimeParser _ -> true;
            case PatternSets _ -> true; // mutable at run time
            default -> false;
        };
    }
}

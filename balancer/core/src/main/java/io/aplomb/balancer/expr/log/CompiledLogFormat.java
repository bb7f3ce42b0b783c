package io.aplomb.balancer.expr.log;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.SampleExpression;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Format string compiled to a list of nodes. */
record CompiledLogFormat(List<LogNode> nodes, LogUse use, String source) implements LogFormat {

    CompiledLogFormat {
        nodes = List.copyOf(nodes);
    }

    @Override
    public void render(SampleContext context, StringBuilder out) {
        // If a capture variable prints nothing, the spaces around it collapse into one.
        boolean afterSpace = true;
        for (LogNode node : nodes) {
            int before = out.length();
            switch (node) {
                case LogNode.Separator _ -> {
                    if (!afterSpace) {
                        out.append(' ');
                    }
                    afterSpace = true;
                    before = out.length();
                }
                case LogNode.Text(String text) -> out.append(text);
                case LogNode.Variable(LogVariable variable, LogFlags flags) ->
                        new LogVariableWriter(context, flags, out).write(variable);
                case LogNode.Sample sample -> sample.render(context, use, out);
            }
            afterSpace &= out.length() == before && mayBeOmitted(node);
        }
    }

    @Override
    public boolean awaitsEnd() {
        for (LogNode node : nodes) {
            if (node instanceof LogNode.Sample
                    || (node instanceof LogNode.Variable(LogVariable variable, LogFlags _)
                            && needsStreamEnd(variable))) {
                return true;
            }
        }
        return false;
    }

    private static boolean needsStreamEnd(LogVariable variable) {
        return switch (variable) {
            case BYTES_TO_CLIENT,
                    BYTES_FROM_CLIENT,
                    TERMINATION_STATE,
                    TERMINATION_STATE_COOKIE,
                    ACTIVE_TIME,
                    CONNECT_TIME,
                    DATA_TIME,
                    HANDSHAKE_TIME,
                    IDLE_TIME,
                    QUERY_TIME,
                    REQUEST_TIME,
                    RESPONSE_TIME,
                    TOTAL_TIME,
                    USER_TIME,
                    QUEUE_TIME,
                    PROCESS_CONNECTIONS,
                    FRONTEND_CONNECTIONS,
                    BACKEND_CONNECTIONS,
                    SERVER_CONNECTIONS,
                    RETRIES,
                    SERVER_QUEUE,
                    BACKEND_QUEUE ->
                    true;
            default -> false;
        };
    }

    private static boolean mayBeOmitted(LogNode node) {
        return node instanceof LogNode.Variable(LogVariable variable, LogFlags _)
                ? switch (variable) {
                    case REQUEST_HEADERS,
                            RESPONSE_HEADERS,
                            REQUEST_HEADER_LIST,
                            RESPONSE_HEADER_LIST ->
                            true;
                    default -> false;
                }
                : node instanceof LogNode.Separator;
    }

    @Override
    public List<SampleExpression> expressions() {
        return nodes.stream()
                .filter(LogNode.Sample.class::isInstance)
                .map(node -> ((LogNode.Sample) node).expression())
                .toList();
    }

    @Override
    public Set<LogVariable> variables() {
        Set<LogVariable> variables = EnumSet.noneOf(LogVariable.class);
        for (LogNode node : nodes) {
            if (node instanceof LogNode.Variable(LogVariable variable, LogFlags _)) {
                variables.add(variable);
            }
        }
        return variables;
    }

    @Override
    public String toString() {
        return source;
    }
}

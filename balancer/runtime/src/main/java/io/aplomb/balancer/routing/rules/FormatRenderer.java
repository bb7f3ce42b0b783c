package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.routing.stream.Stream;

/** Renderer of log formats for one stream, with a reusable builder. */
record FormatRenderer(Stream stream, StringBuilder builder) {

    FormatRenderer(Stream stream) {
        this(stream, stream.ruleState().scratch());
    }

    String render(LogFormat format) {
        builder.setLength(0);
        format.render(stream, builder);
        return builder.toString();
    }
}

package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogFormatParser;
import io.aplomb.balancer.expr.log.LogUse;
import io.aplomb.balancer.expr.parser.SampleParser;
import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Collection;

/** Reporter for diagnostics about the tokens of an nginx configuration. */
record NginxDiagnostics(Diagnostics diagnostics) {

    /**
     * Reports an error and returns the exception that the caller throws to abandon the directive.
     */
    InvalidLineException refuse(ConfigToken at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
        return new InvalidLineException();
    }

    /** Like {@link #refuse}, for an unknown name. */
    InvalidLineException unknown(
            ConfigToken at, String kind, String name, Collection<String> known) {
        return refuse(at, "unknown %s '%s'".formatted(kind, name), Suggestions.advice(name, known));
    }

    void notice(ConfigToken at, String message) {
        diagnostics.notice(at.position(), at.width(), message);
    }

    void warning(ConfigToken at, String message, String advice) {
        diagnostics.warning(at.position(), at.width(), message, advice);
    }

    /** Translation of one directive. */
    @FunctionalInterface
    interface Translation {
        void run() throws InvalidLineException;
    }

    /**
     * Translates one directive and catches its error, so that the remaining directives are still
     * processed.
     */
    void each(Translation translation) {
        try {
            translation.run();
        } catch (InvalidLineException invalid) {
            if (invalid.diagnostic() != null) {
                diagnostics.add(invalid.diagnostic());
            }
        }
    }

    /** Compiles a translated format for the runtime, which renders it without encoding. */
    LogFormat compile(ConfigToken at, String format) throws InvalidLineException {
        LogFormat compiled =
                new LogFormatParser(new SampleParser(SampleResources.NONE))
                        .parse(format, LogUse.DATA, at.position(), diagnostics);
        if (compiled == null) {
            throw new InvalidLineException();
        }
        return compiled;
    }
}

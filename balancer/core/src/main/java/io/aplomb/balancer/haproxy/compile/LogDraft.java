package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.LogTarget;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mutable logging settings of a section being parsed. */
final class LogDraft {

    /** Selected log format. */
    enum Style {
        /** HAProxy's short default format. */
        CONNECT,
        TCP,
        HTTP,
        HTTP_CLF,
        HTTPS,
        /** {@code log-format}. */
        CUSTOM
    }

    /** {@code log global}: also send to the global targets. */
    boolean useGlobal;

    final List<LogTarget> targets = new ArrayList<>();
    Style style = Style.CONNECT;

    /** The token that selected {@link #style}; null for the default. */
    @Nullable ConfigToken chosenAt;

    @Nullable ConfigToken customFormat;
    @Nullable ConfigToken errorFormat;
    @Nullable ConfigToken structuredData;
    @Nullable String tag;

    LogDraft copy() {
        LogDraft copy = new LogDraft();
        copy.useGlobal = useGlobal;
        copy.targets.addAll(targets);
        copy.style = style;
        copy.chosenAt = chosenAt;
        copy.customFormat = customFormat;
        copy.errorFormat = errorFormat;
        copy.structuredData = structuredData;
        copy.tag = tag;
        return copy;
    }
}

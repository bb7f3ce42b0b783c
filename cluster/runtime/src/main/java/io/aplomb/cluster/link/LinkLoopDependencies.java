package io.aplomb.cluster.link;

import io.aplomb.base.Clock;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/** The dependencies of a {@link LinkLoop}. */
record LinkLoopDependencies(
        String self,
        long incarnation,
        LinkSettings settings,
        LinkListener listener,
        Clock clock,
        Executor handshakes,
        SSLContext tls) {}

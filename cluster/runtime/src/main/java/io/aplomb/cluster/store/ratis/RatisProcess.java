package io.aplomb.cluster.store.ratis;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.util.ExitUtils;

/**
 * Disables the process-wide side effects that Ratis has when it assumes a dedicated server process.
 */
public final class RatisProcess {
    /**
     * gRPC logs here, bypassing SLF4J. The reference keeps the logger, and thus its level, from
     * being garbage collected.
     */
    private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty");

    private static final String BOUNCY_CASTLE =
            "org.apache.ratis.thirdparty.io.netty.handler.ssl.util.BouncyCastleUtil";

    private RatisProcess() {}

    /** Applies the settings. Call this before using Ratis. Idempotent. */
    public static synchronized void disableGlobalSideEffects() {
        // ExitUtils installs an uncaught exception handler that exits the process.
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit(); // a port that is in use would also exit the process
        Thread.setDefaultUncaughtExceptionHandler(handler);
        GRPC.setLevel(Level.SEVERE);
        hideBouncyCastle();
    }

    /**
     * Keeps Ratis's Netty from creating Bouncy Castle's provider, which it does not need. That
     * would take a fifth of a daemon's start-up, and load 700 classes.
     */
    private static void hideBouncyCastle() {
        Throwable hidden = new UnsupportedOperationException("the store uses the JDK's providers");
        for (String part : List.of("Prov", "Pkix", "Tls")) {
            PrivateMembers.writeStatic(BOUNCY_CASTLE, "unavailabilityCauseBc" + part, hidden);
        }
        PrivateMembers.writeStatic(BOUNCY_CASTLE, "attemptedLoading", true);
    }
}

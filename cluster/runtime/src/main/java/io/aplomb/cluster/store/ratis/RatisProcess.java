package io.aplomb.cluster.store.ratis;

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

    private RatisProcess() {}

    /** Applies the settings. Call this before using Ratis. Idempotent. */
    public static synchronized void disableGlobalSideEffects() {
        // ExitUtils installs an uncaught exception handler that exits the process.
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit(); // a port that is in use would also exit the process
        Thread.setDefaultUncaughtExceptionHandler(handler);
        GRPC.setLevel(Level.SEVERE);
    }
}

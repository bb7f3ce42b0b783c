package io.aplomb.daemon.report;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;

/**
 * The requests for the files that a machine adds to a report, which the platform's service answers.
 */
public final class ReportFiles {
    /** The name of the platform file, which is the same on every machine. */
    public static final String PLATFORM_FILE = "platform.yaml";

    /** The start of the name of an application's log. */
    public static final String APPLICATION_LOG = "application-";

    /** The request for the names of the files. */
    public static final Operation<Empty, String[]> LIST =
            new Operation<>("report.list", Empty.class, String[].class);

    /** The request for the end of one of them, without the values of the cluster's secrets. */
    public static final Operation<String, String> READ =
            new Operation<>("report.read", String.class, String.class);

    private ReportFiles() {}
}

package io.aplomb.balancer.service;

import io.aplomb.balancer.engine.RouteTable;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.tls.PrivilegedFileSet;
import io.aplomb.balancer.tls.acme.AcmeReport;
import io.aplomb.balancer.tls.acme.AcmeUpdate;
import io.aplomb.balancer.transport.LoopProgress;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import java.util.List;

/**
 * The operations that a data plane process offers its supervisor, in addition to those of a control
 * socket. A supervisor uses {@link #SOCKETS}, {@link #ROUTES} and {@link #RETIRE} on processes of
 * older program versions, so those must stay compatible.
 */
final class WorkerProtocol {
    /** Starts serving. Carries the listening sockets, and then the connection to a master. */
    static final Operation<Start, Applied> START =
            new Operation<>("start", Start.class, Applied.class);

    /** Loads a configuration. Carries the listening sockets. */
    static final Operation<Load, Applied> LOAD = new Operation<>("load", Load.class, Applied.class);

    /**
     * Parses a configuration before {@link #START}, which then finds the parser's classes loaded.
     */
    static final Operation<Deployment, Empty> PREPARE =
            new Operation<>("prepare", Deployment.class, Empty.class);

    /** Replaces supplied files that have changed, such as certificates. */
    static final Operation<PrivilegedFileSet, Empty> FILES =
            new Operation<>("files", PrivilegedFileSet.class, Empty.class);

    /** Supplies or replaces log files. Carries their descriptors. May precede {@link #START}. */
    static final Operation<LogPaths, Empty> LOGS =
            new Operation<>("log-files", LogPaths.class, Empty.class);

    /** Returns the listening sockets, for a supervisor that adopts the process. */
    static final Operation<Empty, SocketNames> SOCKETS =
            new Operation<>("sockets", Empty.class, SocketNames.class);

    /** Sets the routes. May precede {@link #START}. */
    static final Operation<RouteTable, Empty> ROUTES =
            new Operation<>("routes", RouteTable.class, Empty.class);

    /** Sets the variable that says whether the machine's node is in standby. */
    static final Operation<Boolean, Empty> STANDBY =
            new Operation<>("standby", Boolean.class, Empty.class);

    /** Pauses or resumes accepting. */
    static final Operation<Accept, Empty> ACCEPT =
            new Operation<>("accept", Accept.class, Empty.class);

    /** Starts a soft stop. */
    static final Operation<Empty, Empty> DRAIN = new Operation<>("drain", Empty.class, Empty.class);

    /** Leaves new connections to a successor, and exits after the last old one. */
    static final Operation<Empty, Empty> RETIRE =
            new Operation<>("retire", Empty.class, Empty.class);

    /** Gives every event loop a task, and returns those that have not run it after a short wait. */
    static final Operation<Empty, LateLoops> PING =
            new Operation<>("ping", Empty.class, LateLoops.class);

    /** Returns the state of the ACME certificates, at once or when it has changed. */
    static final Operation<AwaitChange, AcmeReport> ACME_REPORT =
            new Operation<>("acme-report", AwaitChange.class, AcmeReport.class);

    /** Passes on the cluster's state of the ACME certificates. */
    static final Operation<AcmeUpdate, Empty> ACME_UPDATE =
            new Operation<>("acme-update", AcmeUpdate.class, Empty.class);

    private WorkerProtocol() {}

    /** The request to wait for another version than the known one, for at most a time. */
    record AwaitChange(long knownVersion, long timeoutMs) {}

    /**
     * The request to start.
     *
     * @param sockets the name of each listening socket
     * @param master the PID of a stand-alone master; 0 for none
     * @param background whether to close the standard streams once it serves ({@code -D})
     */
    record Start(Deployment deployment, List<String> sockets, int master, boolean background) {}

    record Load(Setup setup, PrivilegedFileSet files, List<String> sockets) {}

    /**
     * The result of loading a configuration.
     *
     * @param sockets the names of the supplied sockets that are in use now
     */
    record Applied(Reload result, List<String> sockets) {}

    /**
     * The name of each listening socket.
     *
     * @param retired whether the process has stopped accepting connections
     */
    record SocketNames(List<String> names, boolean retired) {}

    record LateLoops(List<LoopProgress> loops) {
        LateLoops {
            loops = List.copyOf(loops);
        }
    }

    record Accept(boolean enabled) {}

    record LogPaths(List<String> paths) {}
}

package io.aplomb.platform.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ForcedStop;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.process.TestedVersions;
import io.aplomb.host.rpc.Operations;
import io.aplomb.linux.TcpTable;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The service that answers a {@link MachineClient}. Thread-safe. */
public final class PlatformService implements DaemonService {
    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        Path state = daemon.state();
        JournalStore journal = new JournalStore(state, daemon.node());
        Releases releases = Releases.local();
        operations
                .on(MachineClient.STATE, _ -> journal.state())
                .on(MachineClient.READ, journal::read)
                .on(MachineClient.REPLACE, journal::replace)
                .on(MachineClient.FAILURES, journal::failures)
                .on(MachineClient.SETTLED, _ -> journal.isSettled())
                .on(
                        MachineClient.WAS_KILLED,
                        resource -> new ForcedStop(AgentPaths.of("", state), resource).consume())
                .on(MachineClient.DATABASE_PASSWORD, _ -> journal.databasePassword())
                .on(MachineClient.UNTESTED, _ -> TestedVersions.untested().toArray(String[]::new))
                .on(MachineClient.VALKEY_PASSWORD, journal::valkeyPassword)
                .on(
                        MachineClient.SIGNS,
                        signs -> LocalSystem.present(List.of(signs)).toArray(String[]::new))
                .on(Releases.BASE, releases::base)
                .onVoid(MachineClient.PRUNE, kept -> releases.prune(Set.copyOf(List.of(kept))))
                .onVoid(
                        MachineClient.ACCOUNT,
                        account ->
                                Accounts.create(account.name(), account.id(), account.hasRange()))
                .onVoid(MachineClient.OWN, LocalSystem::own)
                .onVoid(MachineClient.CREATE_FILE, LocalSystem::createFile)
                .onVoid(MachineClient.SECRET_FILE, LocalSystem::createSecretFile)
                .on(MachineClient.CHECK, page -> new MachineClient.Problem(LocalSystem.check(page)))
                .on(MachineClient.SYSTEM, _ -> LocalSystem.systemRelease())
                .on(MachineClient.CHECK_ADDRESS, PlatformService::checkAddress)
                .on(MachineClient.CONNECTIONS, TcpTable::connections)
                .on(MachineClient.SESSIONS, PlatformService::sessions);
        new AlertRequests(journal).addTo(operations);
        addDrillHandlers(operations, journal);
    }

    private static void addDrillHandlers(Operations operations, JournalStore journal) {
        DrillLogs logs = new DrillLogs();
        operations
                .onVoid(MachineClient.KILL, ServerFaults::kill)
                .onVoid(
                        MachineClient.HANG,
                        hang -> ServerFaults.hang(hang.port(), hang.durationMs()))
                .onVoid(
                        MachineClient.DRILL_COMMIT,
                        number -> new DrillNumbers(journal.node()).add(number))
                .on(MachineClient.DRILL_NUMBERS, _ -> new DrillNumbers(journal.node()).all())
                .onVoid(MachineClient.DRILL_FORGET, _ -> new DrillNumbers(journal.node()).remove())
                .onVoid(
                        MachineClient.DRILL_APPEND,
                        request ->
                                logs.append(
                                        request.file().mount(),
                                        request.file().isVolume(),
                                        request.file().writer(),
                                        request.line()))
                .on(
                        MachineClient.DRILL_READ,
                        file -> logs.read(file.mount(), file.isVolume(), file.writer()))
                .onVoid(
                        MachineClient.DRILL_CLEAR,
                        request ->
                                logs.clear(
                                        request.file().mount(),
                                        request.file().writer(),
                                        request.delete()));
    }

    @Override
    public Map<String, MachineStreams.Service> streams() {
        return ReleaseTransfer.services(Releases.local());
    }

    @Override
    public void addAdminHandlers(Operations admin, ClusterPrograms programs, DaemonContext daemon) {
        admin.onStream(
                ReleaseTransfer.UPLOAD,
                (offer, in, out) -> {
                    if (daemon.node()
                            .get()
                            .map(ClusterNode::self)
                            .equals(Optional.of(offer.machine()))) {
                        new Reception(Releases.local()).serve(offer, in, out);
                    } else {
                        new ReleaseTransfer(daemon.streams()).relay(offer, in, out);
                    }
                });
    }

    /** Returns the work that a state has for the machines that have been offline. */
    public static Backlog backlog(ClusterState state) throws IOException {
        return JournalStore.read(state, RunValue.BACKLOG);
    }

    /** Returns a shared value as a state has it. */
    public static <T> T read(ClusterState state, RunValue<T> value) throws IOException {
        return JournalStore.read(state, value);
    }

    /** Returns the releases of a state. */
    public static History history(ClusterState state) {
        return ApplicationService.HISTORY
                .read(state, ApplicationService.HISTORY_NAME)
                .orElse(History.EMPTY);
    }

    /** Returns the journal of a state. */
    public static Journal journal(ClusterState state) {
        return JournalStore.journal(state);
    }

    @Override
    public List<FileCheck> fileChecks() {
        return List.of(new PlatformFileCheck());
    }

    /** Returns whether a platform file has been applied to a cluster. */
    public static boolean isApplied(ClusterState state) {
        return JournalStore.exists(state);
    }

    /** Returns whether the first {@code apply} has begun. */
    public static boolean hasBegun(ClusterState state) {
        return JournalStore.exists(state);
    }

    private static MachineClient.Problem checkAddress(String text)
            throws IOException, InterruptedException {
        IpAddress address = IpAddress.parse(text);
        if (address == null) {
            throw new IOException(text + " is not an IP address");
        }
        return new MachineClient.Problem(AddressCheck.problem(address));
    }

    private static Report.Sessions sessions(long periodMs) throws IOException {
        long startMs = System.currentTimeMillis() - periodMs;
        return EventHistory.parse(EventHistory.lines(System.getenv())).stream()
                .filter(event -> event.at().wallMs() >= startMs)
                .map(Report.Sessions::of)
                .reduce(Report.Sessions.NONE, Report.Sessions::plus);
    }
}

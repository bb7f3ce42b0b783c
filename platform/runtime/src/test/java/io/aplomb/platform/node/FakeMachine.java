package io.aplomb.platform.node;

import io.aplomb.base.Bytes;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.network.FakeNetwork;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A machine behind a real {@link MachineClient}, with the requests that {@code apply} sends. */
public interface FakeMachine {
    MachineClient.State state() throws IOException;

    String name();

    /** Returns the stored form of the values that the runs share, by name. */
    Map<String, Bytes> values();

    boolean hasFailed(String resource);

    boolean isSettled();

    boolean wasKilled(String resource);

    boolean has(String sign);

    boolean isHealthy(URI page);

    /** Returns why it cannot take an address. */
    Optional<String> addressProblem(String address);

    Journal journal();

    void record(Journal journal) throws IOException;

    Optional<Maintenance> maintenance();

    void record(Maintenance next) throws IOException;

    void unpack(String digest) throws IOException;

    void prune(List<String> kept);

    void createAccount(String name, int id) throws IOException;

    FakeApplications applications();

    FakeNetwork network();

    /** Returns the text of a file on each machine of the cluster. */
    Map<String, String> files(String name);

    /** Makes a change that leaves no trace in the fake. */
    void change(String description) throws IOException;

    private Bytes read(String name) throws IOException {
        return name.equals(RunValue.JOURNAL.name())
                ? MachineClient.encode(journal())
                : values().getOrDefault(name, Bytes.EMPTY);
    }

    /** The renewals of the lock come from another thread, and are no changes of the platform. */
    private boolean replace(MachineClient.Replacement request) throws IOException {
        String name = request.name();
        synchronized (values()) {
            request.requireHolder(client().read(RunValue.LOCK));
            if (!read(name).equals(request.expected())) {
                return false;
            }
            values().put(name, request.next());
        }
        if (name.equals(RunValue.JOURNAL.name())) {
            record(MachineClient.decode(request.next()));
        } else if (name.equals(RunValue.ROLLBACK.name()) || name.equals(RunValue.BACKLOG.name())) {
            change("record");
        }
        return true;
    }

    /** Returns a client of this machine. */
    default MachineClient client() {
        Operations operations =
                applications()
                        .operations(this)
                        .on(MachineClient.STATE, _ -> state())
                        .on(MachineClient.FAILURES, resource -> hasFailed(resource) ? 1 : 0)
                        .on(MachineClient.SETTLED, _ -> isSettled())
                        .on(MachineClient.WAS_KILLED, this::wasKilled)
                        .on(
                                MachineClient.SIGNS,
                                signs ->
                                        List.of(signs).stream()
                                                .filter(this::has)
                                                .toArray(String[]::new))
                        .on(
                                MachineClient.CHECK,
                                page ->
                                        new MachineClient.Problem(
                                                Optional.of(page.address() + " is refused")
                                                        .filter(_ -> !isHealthy(page.address()))))
                        .on(MachineClient.READ, this::read)
                        .on(MachineClient.REPLACE, this::replace)
                        .on(
                                MaintenanceClient.STATE,
                                _ -> new MaintenanceClient.Known(maintenance()))
                        .on(
                                MaintenanceClient.REPLACE,
                                update -> {
                                    boolean expected = update.expected().equals(maintenance());
                                    if (expected) {
                                        record(update.next());
                                    }
                                    return expected;
                                })
                        .on(
                                MachineClient.SYSTEM,
                                _ -> applications().systems.getOrDefault(name(), "12"))
                        .onVoid(MachineClient.PRUNE, kept -> prune(List.of(kept)))
                        .onVoid(
                                MachineClient.ACCOUNT,
                                account -> createAccount(account.name(), account.id()))
                        .onVoid(MachineClient.CREATE_FILE, path -> change("create " + path))
                        .onVoid(
                                MachineClient.SECRET_FILE,
                                request -> change("create " + request.file()))
                        .onVoid(MachineClient.OWN, request -> change("own " + request))
                        .on(
                                MachineClient.CHECK_ADDRESS,
                                address -> new MachineClient.Problem(addressProblem(address)))
                        .on(MachineClient.CONNECTIONS, _ -> 0);
        return new MachineClient(network().addHandlers(operations, this).local(), "");
    }
}

package io.aplomb.platform.node;

import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.network.FakeNetwork;
import io.aplomb.platform.plan.Journal;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A machine behind a real {@link MachineClient}, with the requests that {@code apply} sends. */
public interface FakeMachine {
    MachineClient.State state() throws IOException;

    String name();

    boolean isApplying();

    boolean has(String sign);

    boolean isHealthy(URI page);

    /** Returns why it cannot take an address. */
    Optional<String> addressProblem(String address);

    void record(Journal journal) throws IOException;

    Optional<Maintenance> maintenance();

    void record(Maintenance next) throws IOException;

    void unpack(String digest) throws IOException;

    void prune(List<String> kept);

    void createAccount(String name, int id) throws IOException;

    FakeApplications applications();

    FakeNetwork network();

    /** Returns the haproxy.cfg of each machine of the cluster. */
    Map<String, String> balancerFiles();

    /** Makes a change that leaves no trace in the fake. */
    void change(String description) throws IOException;

    /** Returns a client of this machine. */
    default MachineClient client() {
        Operations operations =
                applications()
                        .operations(this)
                        .on(MachineClient.STATE, _ -> state())
                        .on(MachineClient.APPLYING, _ -> isApplying())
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
                        .onVoid(MachineClient.RECORD, bytes -> record(MachineClient.decode(bytes)))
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
                        .onVoid(MachineClient.APPEND, _ -> {})
                        .onVoid(MachineClient.UNPACK, this::unpack)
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

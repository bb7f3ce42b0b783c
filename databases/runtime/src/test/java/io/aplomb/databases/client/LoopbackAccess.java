package io.aplomb.databases.client;

import io.aplomb.databases.dump.ImportCapacity;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.LoopbackSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The {@link DatabaseAccess} to the primary of a {@link LoopbackSet}, whose free space a test
 * decides.
 */
final class LoopbackAccess implements DatabaseAccess {
    /** The room that the check before an import finds. */
    volatile long roomBeforeBytes = Long.MAX_VALUE;

    /** The room that is found while the dump is loaded. */
    volatile long roomDuringBytes = Long.MAX_VALUE;

    /** Whether the set has an election while the dump is loaded. */
    volatile boolean failsOver;

    private volatile boolean hasFailedOver;

    private final LoopbackSet set;

    LoopbackAccess(LoopbackSet set) {
        this.set = set;
    }

    private static OwnedDatabase owned(Login login) {
        return new OwnedDatabase(login.database(), login.user(), "app");
    }

    @Override
    public Login login(String name, String database, Use use) {
        Login.Server first = set.login().server();
        Login.Server server =
                hasFailedOver
                        ? new Login.Server(
                                "n2",
                                first.address(),
                                first.port(),
                                first.epoch() + 1,
                                first.programs())
                        : first;
        return new Login(name, server, database, database, "secret");
    }

    @Override
    public List<ImportCapacity> importCapacities(Login login) throws IOException {
        ImportCapacity real = set.primary().importTarget().capacity(login.database());
        return List.of(
                new ImportCapacity(
                        real.node(), real.version(), roomBeforeBytes, real.extensions()));
    }

    @Override
    public Map<String, Long> roomBytes(String name) {
        return Map.of("n2", roomDuringBytes);
    }

    @Override
    public Login prepareImport(Login login, Map<String, String> extensions) throws IOException {
        hasFailedOver = failsOver;
        return login.forImport(set.primary().importTarget().prepare(owned(login), extensions));
    }

    @Override
    public void replaceByImport(Login login) throws IOException, InterruptedException {
        set.primary().importTarget().replace(owned(login));
    }

    @Override
    public void discardImport(String name) throws IOException {
        hasFailedOver = false;
        set.primary().importTarget().discard();
    }

    @Override
    public String sourcePassword(String secret) {
        return "secret";
    }
}

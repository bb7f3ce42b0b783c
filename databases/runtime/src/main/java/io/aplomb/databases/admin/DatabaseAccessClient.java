package io.aplomb.databases.admin;

import io.aplomb.cluster.cli.AdminChannel;
import io.aplomb.cluster.cli.AdminHandlers;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.databases.client.Login;
import io.aplomb.host.rpc.Operation;
import java.io.IOException;

/** The {@link DatabaseAccess} of a daemon, called through its admin socket. Not thread-safe. */
public record DatabaseAccessClient(AdminChannel channel) implements DatabaseAccess {
    private static final Operation<Wanted, Login> LOGIN =
            new Operation<>("db-access.login", Wanted.class, Login.class);

    private record Wanted(String set, String database, Use use) {}

    /** Adds the daemon's side of these calls. */
    public static void addHandlers(AdminHandlers<DatabaseAccess> handlers) {
        handlers.on(
                LOGIN,
                (access, request) ->
                        access.login(request.set(), request.database(), request.use()));
    }

    @Override
    public Login login(String set, String database, Use use) throws CommandFailure, IOException {
        return channel.call(LOGIN, new Wanted(set, database, use));
    }
}

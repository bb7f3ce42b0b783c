package io.aplomb.databases.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.nio.file.Path;

/** The preparation of an existing replica set for a copy at another site. */
public final class SourceSetup {
    private SourceSetup() {}

    /**
     * Gives a Galera cluster a binary log, and waits for its servers. Other sets need nothing. It
     * may be repeated.
     */
    public static void prepare(
            ResourceSetup resources,
            MemberClient peers,
            Path state,
            SecretStore secrets,
            SetStore store)
            throws CommandFailure, IOException, InterruptedException {
        if (!store.set().isGalera()) {
            return;
        }
        DatabaseCall call = new DatabaseCall(resources, Arguments.NONE, peers, state);
        String secret = store.set().settings().loginSecret();
        if (!call.node().state().secrets().containsKey(secret)) {
            secrets.set(secret, SetupCommand.newPassword(), "site");
        }
        try {
            if (store.commit(new Change.EnableLog())) {
                call.progress(
                        "restarting the writer with a binary log; the other servers then copy its data");
            }
        } catch (RefusedException refused) {
            throw CommandFailure.because(String.valueOf(refused.getMessage()));
        }
        call.await(store, MemberCommands.CLONE_LIMIT, SetupCommand::isServing);
        for (Member each : store.set().replicas()) {
            if (each.state() != Member.State.OFFLINE) {
                call.await(
                        store,
                        MemberCommands.CLONE_LIMIT,
                        now -> MemberCommands.isSettled(now, now.member(each.node())));
            }
        }
    }
}

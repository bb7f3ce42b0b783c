package io.aplomb.databases.admin;

import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.host.control.ParallelCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** The warnings about owners of databases that cannot use the primary. Thread-safe. */
public final class AccessWarnings {
    /** Longer than the primary's daemon waits for a login. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private AccessWarnings() {}

    /**
     * Returns a sentence for each owner that cannot log in or write, within four seconds. The list
     * is empty if the set has no primary, during a switchover, or if the primary's daemon does not
     * answer.
     *
     * @param secrets the names of the cluster's secrets
     */
    public static List<String> of(ReplicaSet set, Set<String> secrets, MemberClient peers) {
        if (!(set.phase() instanceof Phase.Serving)) {
            return List.of();
        }
        List<Callable<Optional<String>>> checks = new ArrayList<>();
        for (OwnedDatabase database : OwnedDatabase.all(set.settings(), secrets)) {
            checks.add(() -> check(set, database, peers));
        }
        return ParallelCalls.invokeAll(checks, TIMEOUT).stream()
                .flatMap(answer -> answer.orElse(Optional.empty()).stream())
                .toList();
    }

    private static Optional<String> check(
            ReplicaSet set, OwnedDatabase database, MemberClient peers) throws IOException {
        return peers.checkAccess(set.primary(), set.name(), database.name())
                .map(fault -> describe(database, fault) + remedy(set, database, fault));
    }

    private static String remedy(ReplicaSet set, OwnedDatabase database, MeasuredFault fault) {
        return fault.kind() == FaultKind.CONNECTIONS && set.settings().engine().isSql()
                ? "; if the user is missing: aplomb db add-database %s %s --password-secret %s"
                        .formatted(set.name(), database.name(), database.secret())
                : "";
    }

    private static String describe(OwnedDatabase database, MeasuredFault fault) {
        return fault.kind() == FaultKind.WRITES
                ? "The user %s cannot write: %s".formatted(database.user(), fault.detail())
                : "The user %s cannot log in with the secret %s: %s"
                        .formatted(database.user(), database.secret(), fault.detail());
    }
}

package io.aplomb.databases.cli;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.util.Optional;

/** The subcommand that creates a database and its owner in a set. It can be repeated. */
final class CreateCommand {
    private static final String SECRET = "--password-secret";

    private CreateCommand() {}

    static int run(DatabaseCall call) throws CommandFailure, IOException, InterruptedException {
        Arguments arguments = call.arguments();
        SetStore store = call.store(arguments.operands().getFirst());
        String name = arguments.operands().get(1);
        Optional<String> problem = OwnedDatabase.problem(name);
        if (problem.isPresent()) {
            throw CommandFailure.because(problem.get());
        }
        String secret = arguments.value(SECRET).orElse("");
        if (!call.node().state().secrets().containsKey(secret)) {
            throw CommandFailure.because(
                    SECRET + " needs the name of an existing secret",
                    "  create one: aplomb secret set " + (secret.isEmpty() ? "NAME" : secret));
        }
        ReplicaSet set = store.set();
        if (!(set.phase() instanceof Phase.Serving)) {
            throw CommandFailure.because(
                    "the set '%s' has no primary at this site".formatted(set.name()),
                    "  see: aplomb db explain " + set.name());
        }
        call.peers()
                .createDatabase(set.primary(), set.name(), new OwnedDatabase(name, name, secret));
        return call.finish(store);
    }
}

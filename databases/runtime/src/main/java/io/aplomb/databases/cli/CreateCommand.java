package io.aplomb.databases.cli;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.cli.Invocation.Operands;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The subcommand that creates a database and its owner in a set. It can be repeated. */
final class CreateCommand {
    private static final String SECRET = "--password-secret";

    private CreateCommand() {}

    static int run(Invocation it) throws CommandFailure, IOException, InterruptedException {
        Arguments arguments =
                it.parse(
                        new Operands("NAME DATABASE " + SECRET + " SECRET", 2, 2),
                        Set.of(),
                        Set.of(SECRET));
        SetStore store = it.store(arguments.operands().getFirst());
        String name = arguments.operands().get(1);
        Optional<String> problem = OwnedDatabase.problem(name);
        if (problem.isPresent()) {
            throw CommandFailure.because(problem.get());
        }
        String secret = arguments.value(SECRET).orElse("");
        if (!it.node().state().secrets().containsKey(secret)) {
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
        it.peers().createDatabase(set.primary(), set.name(), new OwnedDatabase(name, name, secret));
        return it.finish(store);
    }
}

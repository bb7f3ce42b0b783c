package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ClusterHelpTest {
    /** These only explain what to use instead. */
    private static final Set<String> REFUSED =
            Set.of("edit", "report", "authkey", "certkey", "uidgid", "corosync");

    @Test
    void table_hasExactlyTheSubcommandsOfTheInterpreter() {
        Set<String> registered = new TreeSet<>(ClusterCommands.ROUTER.commands().keySet());
        registered.removeAll(REFUSED);
        assertThat(
                        CommandTable.get("cluster").subcommands().stream()
                                .filter(command -> command.is(Command.Trait.PCS))
                                .map(Command::name))
                .containsExactlyInAnyOrderElementsOf(registered);
    }
}

package io.aplomb.databases.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.databases.node.MemberClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The command {@code aplomb db}. Thread-safe. */
public final class DatabaseTool implements Tool {
    private final MemberClient peers;
    private final Tool pcs;
    private final Path state;

    /**
     * Creates the command.
     *
     * @param pcs the program that changes the cluster's configuration
     * @param state the state directory, which has the key for secrets
     */
    public DatabaseTool(MemberClient peers, Tool pcs, Path state) {
        this.peers = peers;
        this.pcs = pcs;
        this.state = state;
    }

    /** One subcommand. */
    private interface Subcommand {
        int run(Invocation invocation)
                throws CommandFailure, RefusedException, IOException, InterruptedException;
    }

    private Map<String, Subcommand> subcommands() {
        Map<String, Subcommand> all = new TreeMap<>();
        all.put("setup", it -> new SetupCommand(it, state).setup());
        all.put("adopt", it -> new SetupCommand(it, state).adopt());
        all.put("status", StatusCommands::status);
        all.put("history", StatusCommands::history);
        all.put("explain", StatusCommands::explain);
        all.put("switchover", RoleCommands::switchover);
        all.put("failover", RoleCommands::failover);
        all.put("create", CreateCommand::run);
        all.put("add", AddCommand::run);
        all.put("rejoin", MemberCommands::rejoin);
        all.put("clone", MemberCommands::cloneData);
        all.put("restart", MemberCommands::restart);
        all.put("pause", it -> SettingCommands.pause(it, true));
        all.put("resume", it -> SettingCommands.pause(it, false));
        all.put("set", SettingCommands::set);
        return all;
    }

    @Override
    public int run(ToolCall call) throws CommandFailure, InterruptedException {
        List<String> arguments = call.arguments();
        if (DatabaseUsage.print(arguments, call.caller().out())) {
            return 0;
        }
        Subcommand subcommand = subcommands().get(arguments.getFirst());
        if (subcommand == null) {
            throw CommandFailure.because(
                    "there is no command 'db %s'".formatted(arguments.getFirst()),
                    "  " + Suggestions.advice(arguments.getFirst(), subcommands().keySet()));
        }
        try {
            return subcommand.run(new Invocation(call, peers, pcs));
        } catch (RefusedException | IOException failed) {
            throw CommandFailure.because(String.valueOf(failed.getMessage()));
        }
    }
}

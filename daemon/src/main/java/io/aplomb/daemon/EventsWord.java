package io.aplomb.daemon;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.events.EventHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The command {@code cluster events}, which prints the events recorded by the processes of all nodes, one JSON object per line. Unreachable nodes only cause a warning, because the other nodes usually recorded enough about an incident. */
final class EventsWord implements Tool {

    /** The request that fetches the events of another node. */
    static final EnrolRequest.Forward REQUEST = new EnrolRequest.Forward(List.of("events"));

    private final Map<String, String> environment;
    private final OtherMachines others;
    private final NodeKeeper keeper;

    EventsWord(Map<String, String> environment, OtherMachines others, NodeKeeper keeper) {
        this.environment = environment;
        this.others = others;
        this.keeper = keeper;
    }

    @Override
    public int run(ToolCall call) throws CommandFailure {
        Arguments _ = Arguments.of(call.words(), Set.of(), Set.of());
        try {
            call.print(EventHistory.lines(environment));
        } catch (IOException unreadable) {
            throw CommandFailure.because("events cannot be read: " + unreadable.getMessage());
        }
        Optional<ClusterNode> node = keeper.node();
        List<Member> members =
                node.isEmpty() ? List.of() : node.get().state().membership().members();
        List<String> silent = new ArrayList<>();
        for (Member member : members) {
            if (!member.name().equals(node.orElseThrow().self())) {
                try {
                    EnrolReply reply = others.ask(member.name(), member.addresses(), REQUEST);
                    if (reply instanceof EnrolReply.Output output) {
                        call.print(output.output());
                    }
                } catch (CommandFailure unreachable) {
                    silent.add("Warning: missing the events of " + member.name() + ":");
                    silent.addAll(unreachable.lines());
                }
            }
        }
        call.warn(silent);
        return 0;
    }
}

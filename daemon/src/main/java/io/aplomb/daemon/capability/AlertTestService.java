package io.aplomb.daemon.capability;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.notify.TestAlert;
import io.aplomb.cluster.secret.SecretSource;
import java.util.List;

/** The command {@code aplomb alert test}, which needs the daemon's access to the secrets. */
final class AlertTestService implements DaemonService {
    @Override
    public ClusterPrograms addCommands(ClusterPrograms programs, DaemonContext daemon) {
        Tool pcs = programs.find("pcs");
        return programs.with(
                "pcs",
                call ->
                        call.arguments().equals(List.of("alert", "test"))
                                ? test(call, daemon)
                                : pcs.run(call));
    }

    private static int test(ToolCall call, DaemonContext daemon)
            throws CommandFailure, InterruptedException {
        ClusterNode node = call.cluster().node();
        List<TestAlert.Result> results =
                TestAlert.send(
                        node.state(), node.self(), SecretSource.of(node::state, daemon.state()));
        if (results.isEmpty()) {
            throw CommandFailure.because(
                    "no alert has a recipient",
                    "  add 'alerts' to the platform file, or see: aplomb alert --help");
        }
        for (TestAlert.Result result : results) {
            call.print(
                    "%s: %s\n"
                            .formatted(
                                    result.recipient(),
                                    result.failure()
                                            .map(reason -> "FAILED: " + reason)
                                            .orElse("sent from " + node.self())));
        }
        return results.stream().allMatch(result -> result.failure().isEmpty()) ? 0 : 1;
    }
}

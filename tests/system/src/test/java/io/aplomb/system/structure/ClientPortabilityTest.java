package io.aplomb.system.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.structure.CallGraph.Body;
import io.aplomb.system.structure.CallGraph.Method;
import io.aplomb.testkit.SlowTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Keeps the commands that work through {@code ssh} able to run on macOS. Their code makes no system
 * call of Linux, reads nothing in {@code /proc} or {@code /sys}, and starts local programs in only
 * two classes, so that it can pass no option to a GNU program. A method that asks {@code
 * ThisComputer.isLinux} is trusted to have another way.
 */
class ClientPortabilityTest {
    private static final String CLI = "io/aplomb/platform/cli/";

    private static final List<String> ROOTS =
            List.of(
                    CLI + "Invocation.of",
                    CLI + "Target.of",
                    CLI + "SshTarget.run",
                    CLI + "InitCommand.run",
                    CLI + "PlatformCommands.planOffline");

    /** These start {@code ssh}, and scripts for any POSIX shell. */
    private static final Set<String> STARTING_PROGRAMS =
            Set.of("io/aplomb/platform/remote/Ssh", "io/aplomb/host/process/ThisComputer");

    private static boolean asksForLinux(Body body) {
        return body.calls().stream()
                .anyMatch(each -> each.toString().equals("ThisComputer.isLinux"));
    }

    private static boolean needsLinux(Method caller, Method called) {
        return called.owner().startsWith("io/aplomb/linux/")
                || called.owner().startsWith("java/lang/foreign/")
                || called.owner().startsWith("io/netty/channel/epoll/")
                || called.toString().equals("Runtime.exec")
                || (called.toString().equals("ProcessBuilder.<init>")
                        && !STARTING_PROGRAMS.contains(caller.owner()));
    }

    /** Other methods put a path into a configuration or a script for a machine. */
    private static boolean opensFiles(Body body) {
        return body.calls().stream()
                .anyMatch(each -> each.owner().matches("java/(nio/file/Path|io/\\w*File).*"));
    }

    private static List<String> violations(CallGraph graph) {
        List<String> found = new ArrayList<>();
        graph.bodies()
                .forEach((method, body) -> {
                    if (asksForLinux(body) || method.owner().startsWith("io/aplomb/linux/")) {
                        return;
                    }
                    body.calls().stream()
                            .filter(called -> needsLinux(method, called))
                            .forEach(each -> found.add(graph.pathTo(method) + " > " + each));
                    body.texts().stream()
                            .filter(text ->
                                    text.matches("(?s)/(proc|sys)(/.*)?") && opensFiles(body))
                            .forEach(text -> found.add(graph.pathTo(method) + ": " + text));
                });
        return found;
    }

    @SlowTest
    @Test
    void client_onEveryPath_needsNothingOfLinux() {
        CallGraph graph = new CallGraph(ROOTS, ClientPortabilityTest::asksForLinux);

        assertThat(graph.bodies().keySet())
                .map(Method::toString)
                .contains("Ssh.attach", "SourceTree.walk", "PackagedFiles.writeTo");
        assertThat(violations(graph)).isEmpty();
    }

    @SlowTest
    @Test
    void commands_ofAMachine_areFoundToNeedLinux() {
        CallGraph graph =
                new CallGraph(
                        List.of(CLI + "PlatformCommands.run"), ClientPortabilityTest::asksForLinux);

        assertThat(violations(graph))
                .anyMatch(each -> each.endsWith("Descriptors.isTerminal"))
                .anyMatch(each -> each.contains(": /proc/"))
                .anyMatch(each -> each.endsWith("ProcessBuilder.<init>"));
    }
}

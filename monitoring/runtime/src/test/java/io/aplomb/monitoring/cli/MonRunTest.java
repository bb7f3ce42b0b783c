package io.aplomb.monitoring.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.MachineStatus.MonitorStatus;
import io.aplomb.host.control.ControlSocketDirectory;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.testkit.DocumentedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MonRunTest {

    private static final long TIMEOUT_NS = 30_000_000_000L;

    @TempDir private Path directory;

    private String output = "";

    private int run(String... arguments) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = new MonRun(Map.of(), ProcessSignals::detached, out, out).run(List.of(arguments));
        output = printed.toString(StandardCharsets.UTF_8);
        return code;
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("mon.cf"), text);
    }

    @Test
    void example_ofTheManual_isValid() throws Exception {
        Path file = file(DocumentedText.block("docs/guides/monitoring.md", "# mon.cf"));
        assertThat(run("--check", file.toString())).as(output).isZero();
        assertThat(output).isEqualTo("Configuration file is valid\n");
    }

    @Test
    void error_isReportedWithPosition() throws Exception {
        Path file =
                file(
                        """
                        mondir = none
                        hostgroup web web1

                        watch web
                            service http
                                interval 10s
                                monitor htpp.monitor
                        """);
        assertThat(run("-c", file.toString())).isEqualTo(1);
        assertThat(output)
                .startsWith(file + ":7:17: error: there is no program 'htpp.monitor'\n")
                .contains(
                        "monitor htpp.monitor\n", "^~~~~~~~~~~~\n", "did you mean 'http.monitor'?")
                .endsWith("aplomb mon: the configuration is refused; nothing was started\n");
        assertThat(run("-c", file + "x")).isEqualTo(1);
        assertThat(output).contains("No such file or directory").contains(file + "x");
        assertThat(run("--colour", "red")).isEqualTo(1);
        assertThat(output).startsWith("aplomb mon: there is no option --colour; valid options: -a");
    }

    /** Exercises the status and actions that the console uses. */
    @Test
    void operator_acknowledgesAndDisables_viaControlSocket() throws Exception {
        MonSite site =
                MonSite.make(
                        directory.resolve("site"),
                        """
                        watch web
                            service http
                                interval 1m
                                monitor counting.monitor 1 web
                                period wd {Sun-Sat}
                                    alert noting.alert
                        """);
        Path run = directory.resolve("run");
        ControlSocketDirectory sockets =
                new ControlSocketDirectory(Map.of("APLOMB_RUN", run.toString()));
        List<String> arguments =
                List.of(
                        site.configuration().toString(),
                        "--state",
                        site.directory().resolve("kept").toString());
        try (RunningMon mon = new RunningMon(run, arguments)) {
            assertThat(await(sockets, mon, "down").summary()).isEqualTo("web call-1");
            assertThat(act(sockets, "http", MonitorVerb.ACKNOWLEDGE)).isPresent();
            assertThat(await(sockets, mon, "down").acknowledged()).contains("anna");
            assertThat(act(sockets, "http", MonitorVerb.DISABLE)).isPresent();
            assertThat(await(sockets, mon, "disabled").service()).isEqualTo("http");
            assertThat(act(sockets, "smtp", MonitorVerb.TEST)).isEmpty();
            assertThat(act(sockets, "http", MonitorVerb.ENABLE)).isPresent();
            assertThat(await(sockets, mon, "up").acknowledged()).isEmpty();
            assertThat(moncmd(site, "disable service web ftp")).isEqualTo(1);
            assertThat(output).startsWith("unknown service web:ftp");
            assertThat(moncmd(site, "list opstatus")).isZero();
            assertThat(output).startsWith("up").contains("web:http  fine ");
            assertThat(moncmd(site, "list alerthist")).isZero();
            assertThat(output)
                    .startsWith("alert web http ")
                    .endsWith(" noting.alert () web call-1\n");
            assertThat(mon.stop()).isZero();
        }
        assertThat(sockets.statuses()).isEmpty();
    }

    private int moncmd(MonSite site, String line) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(List.of("--state", site.directory() + "/kept"));
        arguments.addAll(List.of(line.split(" ")));
        int code = new MoncmdRun(Map.of("USER", "anna"), out, out).run(arguments);
        output = printed.toString(StandardCharsets.UTF_8);
        return code;
    }

    private static Optional<ActionOutcome> act(
            ControlSocketDirectory sockets, String service, MonitorVerb verb) {
        return sockets.act(new Action.OfMonitor("web", service, verb), "anna");
    }

    private static MonitorStatus await(
            ControlSocketDirectory sockets, RunningMon mon, String state) {
        long endNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() < endNs) {
            assertThat(mon.outputIfExited()).isEmpty();
            for (ProcessStatusReport part : sockets.statuses()) {
                if (part.monitors().getFirst().state().equals(state)) {
                    return part.monitors().getFirst();
                }
            }
            Thread.onSpinWait(); // Each poll is a round trip to the process.
        }
        throw new AssertionError("it did not become " + state);
    }
}

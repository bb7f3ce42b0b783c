package io.aplomb.monitoring.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.control.Desks;
import io.aplomb.host.control.ProcessPart;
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

    private static final long PATIENCE_NS = 30_000_000_000L;

    @TempDir private Path folder;

    private String said = "";

    private int run(String... words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = new MonRun(Map.of(), ProcessSignals::detached, out, out).run(List.of(words));
        said = printed.toString(StandardCharsets.UTF_8);
        return code;
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("mon.cf"), text);
    }

    @Test
    void example_ofTheManual_isValid() throws Exception {
        Path file = file(DocumentedText.block("docs/guides/monitoring.md", "# mon.cf"));
        assertThat(run("--check", file.toString())).as(said).isZero();
        assertThat(said).isEqualTo("Configuration file is valid\n");
    }

    @Test
    void mistake_isToldWithItsPlace() throws Exception {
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
        assertThat(said)
                .startsWith(file + ":7:17: error: there is no program 'htpp.monitor'\n")
                .contains(
                        "monitor htpp.monitor\n", "^~~~~~~~~~~~\n", "did you mean 'http.monitor'?")
                .endsWith("aplomb mon: the configuration is refused; nothing was started\n");
        assertThat(run("-c", file + "x")).isEqualTo(1);
        assertThat(said).contains("NoSuchFileException").contains(file + "x");
        assertThat(run("--colour", "red")).isEqualTo(1);
        assertThat(said).startsWith("aplomb mon: there is no option --colour; valid options: -a");
    }

    /** Exercises the status and actions that the console uses. */
    @Test
    void person_acknowledgesAndSwitchesOff_atTheDesk() throws Exception {
        MonSite site =
                MonSite.make(
                        folder.resolve("site"),
                        """
                        watch web
                            service http
                                interval 1m
                                monitor counting.monitor 1 web
                                period wd {Sun-Sat}
                                    alert noting.alert
                        """);
        Path run = folder.resolve("run");
        Desks desks = new Desks(Map.of("APLOMB_RUN", run.toString()));
        List<String> words =
                List.of(
                        site.configuration().toString(),
                        "--state",
                        site.folder().resolve("kept").toString());
        try (RunningMon mon = new RunningMon(run, words)) {
            assertThat(await(desks, mon, "down").summary()).isEqualTo("web call-1");
            assertThat(act(desks, "http", MonitorVerb.ACKNOWLEDGE)).isPresent();
            assertThat(await(desks, mon, "down").acknowledged()).contains("anna");
            assertThat(act(desks, "http", MonitorVerb.DISABLE)).isPresent();
            assertThat(await(desks, mon, "disabled").service()).isEqualTo("http");
            assertThat(act(desks, "smtp", MonitorVerb.TEST)).isEmpty();
            assertThat(act(desks, "http", MonitorVerb.ENABLE)).isPresent();
            assertThat(await(desks, mon, "up").acknowledged()).isEmpty();
            assertThat(moncmd(site, "disable service web ftp")).isEqualTo(1);
            assertThat(said).startsWith("unknown service web:ftp");
            assertThat(moncmd(site, "list opstatus")).isZero();
            assertThat(said).startsWith("up").contains("web:http  fine ");
            assertThat(moncmd(site, "list alerthist")).isZero();
            assertThat(said)
                    .startsWith("alert web http ")
                    .endsWith(" noting.alert () web call-1\n");
            assertThat(mon.stop()).isZero();
        }
        assertThat(desks.parts()).isEmpty();
    }

    private int moncmd(MonSite site, String line) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        List<String> words = new ArrayList<>(List.of("--state", site.folder() + "/kept"));
        words.addAll(List.of(line.split(" ")));
        int code = new MoncmdRun(Map.of("USER", "anna"), out, out).run(words);
        said = printed.toString(StandardCharsets.UTF_8);
        return code;
    }

    private static Optional<Outcome> act(Desks desks, String service, MonitorVerb verb) {
        return desks.act(new Action.OfMonitor("web", service, verb), "anna");
    }

    private static MonitorPart await(Desks desks, RunningMon mon, String state) {
        long endNs = System.nanoTime() + PATIENCE_NS;
        while (System.nanoTime() < endNs) {
            assertThat(mon.complaint()).isEmpty();
            for (ProcessPart part : desks.parts()) {
                if (part.monitors().getFirst().state().equals(state)) {
                    return part.monitors().getFirst();
                }
            }
            Thread.onSpinWait(); // Each poll is a round trip to the process.
        }
        throw new AssertionError("it did not become " + state);
    }
}

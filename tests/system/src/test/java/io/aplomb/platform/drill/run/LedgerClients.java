package io.aplomb.platform.drill.run;

import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.Observer;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.drill.Announcement;
import io.aplomb.platform.drill.WriteLedger;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Rebuild;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The drill's clients as a program for a lab's client machine, with one ledger for its whole life.
 * Each pair of input lines begins and ends a trial, whose result it prints as JSON. The first names
 * a machine that stays up. It is in this package because the clients are not public.
 *
 * @param directory has the platform file, and for each machine a link {@code NAME.disk} to its disk
 */
public record LedgerClients(Path directory) implements Power {
    /** The line within a trial that stops the clients until the platform has been rebuilt. */
    public static final String LOSS = "all machines are lost";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    public static void main(String[] arguments) throws Exception {
        LedgerClients lab = new LedgerClients(Path.of(arguments[0]));
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        DrillSite first = lab.site("node1");
        Platform platform = first.platform();
        Clients.Work work =
                new Clients.Work(
                        List.of(),
                        Optional.of(
                                new DrillTable(
                                        platform.database().orElseThrow(),
                                        first.cluster().local().databasePassword())),
                        Optional.of(
                                new DrillFiles(platform.applicationMachines(), new WriteLedger())));
        for (DrillData each : work.data()) {
            each.create(first);
        }
        for (String machine = in.readLine(); machine != null; machine = in.readLine()) {
            DrillSite site = lab.site(machine);
            String event;
            try (Clients clients = new Clients(work, List.of(site))) {
                System.out.println(
                        "begun " + site.cluster().poll(LIMIT, clients::problem).orElse(""));
                event = String.valueOf(in.readLine());
                if (!event.equals(LOSS)) {
                    finish(clients, site, event);
                }
            }
            if (event.equals(LOSS)) {
                Instant loss = Instant.now();
                System.out.println(LOSS);
                event = String.valueOf(in.readLine());
                finishRebuild(work, lab.site(machine), event, loss);
            }
        }
    }

    private static void finish(Clients clients, DrillSite site, String event) throws Exception {
        Optional<String> problem = site.cluster().poll(LIMIT, clients::problem);
        System.out.println(
                Json.write(clients.finish("", event, Optional.empty(), 0, problem))
                        .replace('\n', ' '));
    }

    /** New clients find the new addresses. The ledgers still have the writes of the former. */
    private static void finishRebuild(Clients.Work work, DrillSite site, String event, Instant loss)
            throws Exception {
        Map<String, Announcement> announced = new HashMap<>();
        for (PlatformOperation.Restore each :
                Rebuild.restored(new Observer(site.cluster()).journal())) {
            announced.put(
                    each.spec().job().replace(DataOperations.FILES_JOB, "directory"),
                    new Announcement(Instant.ofEpochMilli(each.untilMs()), loss));
        }
        try (Clients clients = new Clients(work, List.of(site))) {
            clients.expect(kind -> Optional.ofNullable(announced.get(kind)));
            finish(clients, site, event);
        }
    }

    private DrillSite site(String machine) throws IOException {
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        DrillSite site =
                new DrillSite(
                        source.compile(source.contents().main()),
                        cluster(machine),
                        Optional.of(this));
        try {
            site.admitClient(true);
        } catch (IOException unreachable) {
            System.err.println("a server keeps its earlier setting: " + unreachable.getMessage());
        }
        return site;
    }

    @Override
    public Cluster cluster(String machine) {
        return new DaemonCluster(
                Map.of(
                        StateDirectory.VARIABLE,
                        directory.resolve(machine + ".disk") + StateDirectory.DEFAULT.toString(),
                        EventJournal.NODE,
                        machine),
                _ -> {});
    }

    @Override
    public void off(String machine) {
        throw new AssertionError("the test controls the power");
    }

    @Override
    public void on(String machine) {
        throw new AssertionError("the test controls the power");
    }
}

package io.aplomb.daemon.console;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.NodePart;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.Outcome;
import io.aplomb.api.platform.Picture;
import io.aplomb.console.backend.Platform;
import io.aplomb.daemon.config.Documents;
import io.aplomb.daemon.config.Machine;
import io.aplomb.daemon.config.MachineWords;
import io.aplomb.doctor.Machines;
import io.aplomb.host.control.Desks;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.control.RunFolder;
import io.aplomb.host.control.ThisMachine;
import io.aplomb.host.control.Together;
import io.aplomb.host.events.EventHistory;
import io.aplomb.host.events.EventJournal;
import io.aplomb.monitoring.report.Measurements;
import io.aplomb.monitoring.timeline.Timelines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The platform that this machine belongs to: all machines of its cluster, reached through the daemon, or only this machine if no daemon runs. Thread-safe. */
public final class AplombPlatform implements Platform {

    /** A node name that matches no machine, so that none is treated as local. */
    private static final String NO_MACHINE = "(console)";

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");

    /** Cache lifetime; several viewers may each poll once a second. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Long enough for another machine to take over a virtual IP. */
    private static final Duration DEED = Duration.ofSeconds(40);

    /** Years of availability data amount to a megabyte or two. */
    private static final Duration READING = Duration.ofSeconds(10);

    private final Map<String, String> environment;
    private final String self;
    private final PlatformLine line;
    private final ClusterDeeds cluster;
    private final MachineServices services;
    private final ThisMachine machine;
    private final Documents documents;
    private final Diagnosis diagnosis;
    private @Nullable Picture last;
    private long lastNs;

    /** @param environment locates this machine's processes and its daemon */
    public AplombPlatform(Map<String, String> environment) {
        this(environment, new DaemonLine(environment));
    }

    private AplombPlatform(Map<String, String> environment, PlatformLine line) {
        this.environment = Map.copyOf(environment);
        this.self = EventJournal.nodeName(environment);
        this.line = line;
        this.cluster = new ClusterDeeds(line);
        this.services = Services.of(environment);
        this.machine = new ThisMachine(self, environment);
        this.documents =
                new Documents(
                        this::machines,
                        warning -> LOG.warn("{}", warning),
                        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        this.diagnosis = new Diagnosis(environment, self, machines(_ -> true, this::askPresent));
    }

    /** Returns the platform of a lab, whose machines' files this process can access without running on any of them. @param machines supplies the machines that are currently running */
    public static AplombPlatform seen(Supplier<List<SeenMachine>> machines, SeenEvents events) {
        return new AplombPlatform(
                Map.of(EventJournal.NODE, NO_MACHINE, RunFolder.VARIABLE, RunFolder.OFF),
                new SeenLine(machines, events));
    }

    /** Returns access to the other machines, for callers that send their own requests. */
    public Machines others() {
        return machines(name -> !name.equals(self), this::ask);
    }

    private Machines machines(Predicate<String> wanted, Way way) {
        return new Machines() {
            @Override
            public List<String> names() throws IOException {
                return picture().machines().stream().map(MachinePart::name).filter(wanted).toList();
            }

            @Override
            public String ask(String name, List<String> question) throws IOException {
                return way.ask(name, question);
            }
        };
    }

    private interface Way {
        String ask(String name, List<String> question) throws IOException;
    }

    @Override
    public synchronized Picture picture() throws IOException {
        Picture known = last;
        if (known != null && System.nanoTime() - lastNs < FRESH_NS) {
            return known;
        }
        Optional<Picture> told = line.picture();
        Picture fresh =
                told.isPresent()
                        ? told.get()
                        : new Picture(
                                System.currentTimeMillis(),
                                self,
                                self,
                                null,
                                List.of(machine.part()));
        last = fresh;
        lastNs = System.nanoTime();
        return fresh;
    }

    /** Discards cached status, so that the next query shows the effect of an action. */
    private synchronized void forget() {
        last = null;
        machine.forget();
    }

    @Override
    public Outcome act(Action action, String author) throws IOException {
        try {
            return switch (action) {
                case Action.OfNode node -> act(node, author);
                case Action.OfResource resource -> act(resource, author);
                case Action.OfServer _,
                        Action.Weight _,
                        Action.Membership _,
                        Action.HandOver _,
                        Action.OfMonitor _ ->
                        actOnMachines(action, author);
            };
        } finally {
            forget();
        }
    }

    /** Validates the node name before using it as a command argument. */
    private Outcome act(Action.OfNode action, String author) throws IOException {
        return nodes().anyMatch(action.node()::equals)
                ? cluster.carryOut(ClusterDeeds.words(action), author)
                : new Outcome(false, "there is no node '%s'".formatted(action.node()));
    }

    private Outcome act(Action.OfResource action, String author) throws IOException {
        Optional<String> node = action.toNode();
        if (resources().noneMatch(action.resource()::equals)) {
            return new Outcome(false, "there is no resource '%s'".formatted(action.resource()));
        }
        if (node.isPresent() && nodes().noneMatch(node.get()::equals)) {
            return new Outcome(false, "there is no node '%s'".formatted(node.get()));
        }
        return cluster.carryOut(ClusterDeeds.words(action), author);
    }

    private Stream<String> nodes() throws IOException {
        ClusterPart part = picture().cluster();
        return part == null ? Stream.empty() : part.nodes().stream().map(NodePart::name);
    }

    private Stream<String> resources() throws IOException {
        ClusterPart part = picture().cluster();
        return part == null
                ? Stream.empty()
                : part.resources().stream()
                        .flatMap(each -> Stream.of(each.id(), each.group()))
                        .filter(name -> !name.isEmpty());
    }

    private Outcome actOnMachines(Action action, String author) throws IOException {
        List<String> machines = Addressees.of(action, picture());
        List<String> question = List.of(MachineServices.ACT, PlatformJson.write(action), author);
        List<Callable<Outcome>> questions = new ArrayList<>();
        for (String each : machines) {
            questions.add(() -> outcome(each, action, ask(each, question)));
        }
        List<Optional<Outcome>> answers = Together.ask(questions, DEED);
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            String name = machines.get(i);
            outcomes.add(
                    answers.get(i)
                            .orElseGet(() -> new Outcome(false, name + " did not answer in time")));
        }
        return Desks.together(outcomes)
                .orElseGet(() -> new Outcome(false, Addressees.nobody(action)));
    }

    private static Outcome outcome(String machine, Action action, String answer)
            throws IOException {
        if (answer.isEmpty()) {
            return new Outcome(false, machine + ": " + Addressees.nobody(action));
        }
        Outcome outcome = PlatformJson.read(answer, Outcome.class);
        return new Outcome(outcome.done(), machine + ": " + outcome.text());
    }

    /** Sends a request to the {@link Services} of this or another machine. @throws IOException with a message for the operator, if there is no response */
    String ask(String name, List<String> question) throws IOException {
        return name.equals(self) ? services.answer(question) : line.ask(name, question);
    }

    /** Like {@link #ask}, but fails at once if the machine is known to be unreachable. */
    private String askPresent(String name, List<String> question) throws IOException {
        for (MachinePart part : picture().machines()) {
            if (part.name().equals(name) && !part.reachable()) {
                throw new IOException(name + " does not answer");
            }
        }
        return ask(name, question);
    }

    @Override
    public String incidents(Duration since) throws IOException {
        Optional<String> all = line.events();
        String lines = all.isPresent() ? all.get() : EventHistory.lines(environment);
        return Timelines.json(lines, System.currentTimeMillis() - since.toMillis());
    }

    @Override
    public String availability(Duration since) throws IOException {
        return Measurements.json(ledgers(), since, System.currentTimeMillis());
    }

    /** Returns the availability ledgers of all machines that respond. @throws IOException if the machines cannot be listed */
    public List<String> ledgers() throws IOException {
        List<Callable<String>> questions = new ArrayList<>();
        for (MachinePart each : picture().machines()) {
            questions.add(() -> ask(each.name(), List.of(Services.LEDGER)));
        }
        return Together.ask(questions, READING).stream().flatMap(Optional::stream).toList();
    }

    @Override
    public String findings() throws IOException {
        return diagnosis.get();
    }

    @Override
    public List<Document> documents() throws IOException {
        return documents.documents();
    }

    @Override
    public String text(DocumentName document, Optional<Integer> version) throws IOException {
        return documents.text(document, version);
    }

    @Override
    public List<Version> versions(DocumentName document) throws IOException {
        return documents.versions(document);
    }

    @Override
    public Outcome check(DocumentName document, String text) throws IOException {
        return documents.check(document, text);
    }

    @Override
    public Outcome apply(
            List<DocumentName> places, int seen, String text, String author, String why)
            throws IOException {
        return documents.apply(places, seen, text, author, why);
    }

    /** Returns configuration access for every machine. Calls to unreachable ones fail at once. */
    private List<Machine> machines() throws IOException {
        List<Machine> machines = new ArrayList<>();
        for (MachinePart part : picture().machines()) {
            String name = part.name();
            machines.add(MachineWords.at(name, words -> askPresent(name, question(words))));
        }
        return machines;
    }

    private static List<String> question(List<String> words) {
        List<String> question = new ArrayList<>(List.of(MachineWords.NAME));
        question.addAll(words);
        return question;
    }

    /** Returns the name of this machine. */
    String self() {
        return self;
    }

    /** Returns the configurations of all machines. */
    public Documents configurations() {
        return documents;
    }

    @Override
    public List<String> log(String machineName, int lines) throws IOException {
        return MachineLog.lines(ask(machineName, List.of(MachineLog.NAME, String.valueOf(lines))));
    }
}

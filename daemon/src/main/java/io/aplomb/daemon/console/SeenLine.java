package io.aplomb.daemon.console;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.Picture;
import io.aplomb.host.control.Captured;
import io.aplomb.host.control.Together;
import io.aplomb.host.events.EventHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reaches lab machines through their file systems, each by its own daemon. This includes machines outside the cluster, which load balancers often are. */
final class SeenLine implements PlatformLine {

    /** Keeps a suspended machine from delaying the others. */
    private static final Duration LOOK = Duration.ofSeconds(2);

    private final Supplier<List<SeenMachine>> machines;
    private final SeenEvents events;

    /** The last known status of the machines outside the cluster. */
    private final Map<String, MachinePart> outside = new LinkedHashMap<>();

    /** The machine whose daemon reports on the cluster; empty if there is none. */
    private String speaker = "";

    private List<String> members = List.of();

    SeenLine(Supplier<List<SeenMachine>> machines, SeenEvents events) {
        this.machines = machines;
        this.events = events;
    }

    @Override
    public synchronized Optional<Picture> picture() throws IOException {
        List<SeenMachine> running = running();
        // All cluster members report the same status, so one is enough.
        Predicate<SeenMachine> first =
                each -> each.name().equals(speaker) || !members.contains(each.name());
        List<Picture> told = new ArrayList<>(pictures(running, first));
        if (told.stream().noneMatch(SeenLine::hasQuorum)) {
            told.addAll(pictures(running, first.negate()));
        }
        Optional<Picture> cluster =
                told.stream()
                        .filter(picture -> picture.cluster() != null)
                        .max(Comparator.comparing(SeenLine::hasQuorum));
        speaker = cluster.map(Picture::self).orElse("");
        List<MachinePart> all = new ArrayList<>(cluster.map(Picture::machines).orElse(List.of()));
        members = all.stream().map(MachinePart::name).toList();
        outside.replaceAll((_, part) -> part.silent());
        told.stream()
                .filter(picture -> picture.cluster() == null)
                .flatMap(picture -> picture.machines().stream())
                .forEach(part -> outside.put(part.name(), part));
        outside.keySet().removeAll(members);
        all.addAll(outside.values());
        return Optional.of(
                new Picture(
                        System.currentTimeMillis(),
                        cluster.map(Picture::name).orElse(""),
                        speaker,
                        cluster.map(Picture::cluster).orElse(null),
                        all));
    }

    private static boolean hasQuorum(Picture picture) {
        ClusterPart cluster = picture.cluster();
        return cluster != null && cluster.quorum();
    }

    private List<SeenMachine> running() {
        return machines.get().stream().filter(SeenMachine::hasDaemon).toList();
    }

    private static List<Picture> pictures(
            List<SeenMachine> machines, Predicate<SeenMachine> wanted) {
        List<Callable<Optional<Picture>>> questions = new ArrayList<>();
        machines.stream()
                .filter(wanted)
                .forEach(machine -> questions.add(() -> machine.line().picture()));
        return Together.ask(questions, LOOK).stream()
                .flatMap(Optional::stream)
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public Optional<String> events() throws IOException {
        return Optional.of(EventHistory.lines(events.places()));
    }

    @Override
    public String ask(String machine, List<String> question) throws IOException {
        return line(machine)
                .orElseThrow(() -> new IOException(machine + " is off"))
                .ask(machine, question);
    }

    private Optional<PlatformLine> line(String machine) {
        return running().stream()
                .filter(each -> each.name().equals(machine))
                .map(SeenMachine::line)
                .findFirst();
    }

    @Override
    public Captured.Answer pcs(List<String> words, String author) throws IOException {
        String asked;
        synchronized (this) {
            asked = speaker;
        }
        return line(asked)
                .orElseThrow(() -> new IOException("no cluster daemon answers"))
                .pcs(words, author);
    }
}

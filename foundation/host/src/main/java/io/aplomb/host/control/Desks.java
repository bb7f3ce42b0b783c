package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.logging.LogLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Finds this machine's Aplomb processes by their control sockets and sends them requests. Thread-safe. */
public final class Desks {

    /** Processes respond within milliseconds; a suspended one must not delay the others. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Long enough for a virtual IP handover or a reload. */
    private static final Duration DEED = Duration.ofSeconds(30);

    private final Supplier<List<Path>> folders;

    /** @param environment locates the runtime directories */
    public Desks(Map<String, String> environment) {
        this(() -> RunFolder.all(environment));
    }

    private Desks(Supplier<List<Path>> folders) {
        this.folders = folders;
    }

    /** Returns a view of the current user's processes only, for callers that must not trust other users. */
    public static Desks own(Map<String, String> environment) {
        return new Desks(() -> RunFolder.of(environment).stream().toList());
    }

    /** Returns the status of every process that responds, ordered by socket name. */
    public List<ProcessPart> parts() {
        List<Callable<ProcessPart>> questions = new ArrayList<>();
        for (Path socket : sockets()) {
            questions.add(() -> ask(socket, List.of(Desk.PART), ProcessPart.class));
        }
        return Together.ask(questions, LOOK).stream().flatMap(Optional::stream).toList();
    }

    /** Returns the components that have only stale sockets of dead processes. */
    public List<String> dead() {
        Map<String, Boolean> allLeft = new TreeMap<>();
        for (Path socket : sockets()) {
            allLeft.merge(
                    Leftovers.component(socket), Leftovers.isLeft(socket), Boolean::logicalAnd);
        }
        return allLeft.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Sends an action to every process and combines the results of those it applies to. @param author the user who requested it @return empty if it applies to nothing on this machine */
    public Optional<Outcome> act(Action action, String author) {
        List<String> words = List.of(Desk.ACT, PlatformJson.write(action), author);
        List<Callable<Optional<Outcome>>> questions = new ArrayList<>();
        for (Path socket : sockets()) {
            questions.add(() -> outcome(socket, words));
        }
        return together(
                Together.ask(questions, DEED).stream()
                        .flatMap(Optional::stream)
                        .flatMap(Optional::stream)
                        .toList());
    }

    /** Combines outcomes into one that is done only if all are; empty if there are none. */
    public static Optional<Outcome> together(List<Outcome> outcomes) {
        if (outcomes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Outcome(
                        outcomes.stream().allMatch(Outcome::done),
                        String.join(
                                "\n", outcomes.stream().map(Outcome::text).distinct().toList())));
    }

    /** Makes a process reload its configuration. @throws IOException if no process with that PID responds */
    public Outcome reload(long processId) throws IOException {
        return ask(socket(processId), List.of(Desk.RELOAD), Outcome.class);
    }

    /** Asks a process to validate new content for one of its configuration files. @throws IOException if no process with that PID responds */
    public Outcome check(long processId, Path file, byte[] octets) throws IOException {
        String text = new String(octets, StandardCharsets.ISO_8859_1);
        return ask(socket(processId), List.of(Desk.CHECK, file.toString(), text), Outcome.class);
    }

    /** Returns a process's recent log lines, oldest first. */
    public List<LogLine> log(long processId) throws IOException {
        return List.of(ask(socket(processId), List.of(Desk.LOG_LINES), LogLine[].class));
    }

    private Path socket(long processId) throws IOException {
        for (Path socket : sockets()) {
            if (Leftovers.number(socket) == processId) {
                return socket;
            }
        }
        throw new IOException("no process %d of this program answers".formatted(processId));
    }

    private List<Path> sockets() {
        return folders.get().stream()
                .flatMap(folder -> Leftovers.sockets(folder).stream())
                .toList();
    }

    /** Sends an action to one process. An error response counts as a failed outcome, so that it is reported. */
    private static Optional<Outcome> outcome(Path socket, List<String> words) throws IOException {
        Captured.Answer answer = Captured.ask(socket, words, Map.of());
        return switch (answer.code()) {
            case Desk.OK -> Optional.of(PlatformJson.read(answer.output(), Outcome.class));
            case Desk.NOT_MINE -> Optional.empty();
            default -> Optional.of(new Outcome(false, answer.errors()));
        };
    }

    private static <T> T ask(Path socket, List<String> words, Class<T> type) throws IOException {
        Captured.Answer answer = Captured.ask(socket, words, Map.of());
        if (answer.code() != Desk.OK) {
            throw new IOException(answer.errors());
        }
        return PlatformJson.read(answer.output(), type);
    }
}

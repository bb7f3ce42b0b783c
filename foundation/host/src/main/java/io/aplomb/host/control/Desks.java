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

/** The processes of this machine, found by their desks. Any thread. */
public final class Desks {

    /** They answer in some milliseconds; one that is stopped must not hold the others up. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Another machine takes an address over, a configuration is read again. */
    private static final Duration DEED = Duration.ofSeconds(30);

    private final Supplier<List<Path>> folders;

    /**
     * @param environment says where they are
     */
    public Desks(Map<String, String> environment) {
        this(() -> RunFolder.all(environment));
    }

    private Desks(Supplier<List<Path>> folders) {
        this.folders = folders;
    }

    /** Those of this user alone, where others are not to be believed. */
    public static Desks own(Map<String, String> environment) {
        return new Desks(() -> RunFolder.of(environment).stream().toList());
    }

    /** How all stand that answer, by component and number. */
    public List<ProcessPart> parts() {
        List<Callable<ProcessPart>> questions = new ArrayList<>();
        for (Path socket : sockets()) {
            questions.add(() -> ask(socket, List.of(Desk.PART), ProcessPart.class));
        }
        return Together.ask(questions, LOOK).stream().flatMap(Optional::stream).toList();
    }

    /** The components of which nothing is left but the desks of dead processes. */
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

    /**
     * Has everybody do something whom it is about.
     *
     * @param author who wants it
     * @return what came of it; empty where it is about nothing on this machine
     */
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

    /** Several outcomes as one, which is done when all are; empty for none. */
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

    /**
     * Has a process take its configuration up again.
     *
     * @throws IOException where no process of that number answers
     */
    public Outcome reload(long processId) throws IOException {
        return ask(socket(processId), List.of(Desk.RELOAD), Outcome.class);
    }

    /**
     * Whether a process would take its configuration up with other octets in one of its files.
     *
     * @throws IOException where no process of that number answers
     */
    public Outcome check(long processId, Path file, byte[] octets) throws IOException {
        String text = new String(octets, StandardCharsets.ISO_8859_1);
        return ask(socket(processId), List.of(Desk.CHECK, file.toString(), text), Outcome.class);
    }

    /** What a process has logged last, oldest first. */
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

    /** One that cannot answer has failed: somebody is to know. */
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

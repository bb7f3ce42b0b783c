package io.aplomb.doctor.hostconfig;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.doctor.gather.FactGatherer;
import io.aplomb.doctor.gather.RunningCluster;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Configures this machine's operating system, for the command line and for other machines. Thread-safe; operations are serialized. */
public final class HouseSystem {
    /** The name of the RPC service that other machines call. */
    public static final String SERVICE = "system";

    static final String DIFF = "diff";
    static final String APPLY = "apply";
    static final String UNDO = "undo";

    private static final String FRENCH = "fr";
    private static final String ENGLISH = "en";

    private static final Path WISHES = Path.of("/etc/aplomb/system.conf");

    private final Map<String, String> environment;
    private final String machine;
    private final String version;
    private final Items items;
    private final SystemChanges changes;

    /** @param machine this machine's name in the cluster @param version the Aplomb version */
    public HouseSystem(Map<String, String> environment, String machine, String version) {
        Path state = StateDirectory.of(environment).path();
        this.environment = Map.copyOf(environment);
        this.machine = machine;
        this.version = version;
        this.items = new MachineItems(Path.of("/"));
        // Outside the cluster's state directory, which is deleted with the cluster.
        this.changes = new SystemChanges(items, new UndoFolder(state.resolveSibling("system")));
    }

    /** Returns the RPC request for a verb. */
    static List<String> question(String verb, boolean french) {
        return List.of(SERVICE, verb, french ? FRENCH : ENGLISH);
    }

    /** Handles a request from the command line or another machine. @param words {@code diff}, {@code apply} or {@code undo}, then {@code en} or {@code fr} @return the text to show; for {@code diff}, empty if nothing needs to change @throws IOException with a message for the operator */
    public synchronized String answer(List<String> words) throws IOException {
        boolean french = words.contains(FRENCH);
        return switch (words.isEmpty() ? "" : words.getFirst()) {
            case DIFF -> diff(french);
            case APPLY -> apply(french);
            case UNDO -> undo(french);
            default -> throw new IOException("write: aplomb system diff, apply or undo");
        };
    }

    /** Applies exactly the changes that the operator confirms. @param agrees receives the diff; not called if there is nothing to change @throws IOException with a message for the operator */
    synchronized void offer(Predicate<String> agrees) throws IOException {
        List<Change> plan = changes.plan(wanted().texts());
        if (!plan.isEmpty() && agrees.test(Change.diff(plan))) {
            changes.apply(plan, now());
        }
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private WantedSystem.Result wanted() throws IOException {
        String node = nodeName();
        FactGatherer gatherer =
                new FactGatherer(
                        node.isEmpty() ? machine : node,
                        version,
                        StateDirectory.of(environment).path());
        try {
            return WantedSystem.of(
                    gatherer.gatherForChanges(RunningCluster.base(environment)),
                    wishes().withHostName(node),
                    this::present);
        } catch (UncheckedIOException hidden) {
            throw hidden.getCause();
        }
    }

    /** Returns this machine's cluster node name; empty if it is not in a cluster, or its name is overridden for Aplomb only. */
    private String nodeName() throws IOException {
        return environment.getOrDefault(EventJournal.NODE, "").isEmpty()
                ? ClusterIdentity.load(StateDirectory.of(environment).path())
                        .map(ClusterIdentity::name)
                        .orElse("")
                : "";
    }

    private @Nullable String present(Item item) {
        try {
            return items.read(item);
        } catch (IOException hidden) {
            throw new UncheckedIOException(hidden);
        }
    }

    private static Wishes wishes() throws IOException {
        if (Files.notExists(WISHES)) {
            return Wishes.NONE;
        }
        Diagnostics diagnostics = new Diagnostics();
        String text = Files.readString(WISHES, StandardCharsets.UTF_8);
        Wishes wishes = Wishes.read(WISHES.toString(), text, diagnostics);
        if (diagnostics.hasErrors()) {
            throw new IOException(diagnostics.render().strip());
        }
        return wishes;
    }

    private String diff(boolean french) throws IOException {
        WantedSystem.Result wanted = wanted();
        return Change.diff(changes.plan(wanted.texts())) + byHand(wanted, french);
    }

    private String apply(boolean french) throws IOException {
        WantedSystem.Result wanted = wanted();
        List<Change> plan = changes.plan(wanted.texts());
        if (plan.isEmpty()) {
            return byHand(wanted, french) + Saying.NOTHING_TO_CHANGE.in(french) + "\n";
        }
        changes.apply(plan, now());
        return Change.diff(plan) + byHand(wanted, french) + Saying.DONE.in(french) + "\n";
    }

    private String undo(boolean french) throws IOException {
        Optional<SystemChanges.Undone> undone = changes.undo();
        if (undone.isEmpty()) {
            return Saying.NOTHING_TO_UNDO.in(french) + "\n";
        }
        StringBuilder text = new StringBuilder(Change.diff(undone.get().changes()));
        undone.get()
                .kept()
                .forEach(
                        item ->
                                text.append(Saying.KEPT.in(french))
                                        .append(item.label())
                                        .append('\n'));
        if (!undone.get().refused().isEmpty()) {
            throw new IOException(
                    "%snot everything could be undone; fix this and run undo again:%n%s"
                            .formatted(text, String.join("\n", undone.get().refused())));
        }
        return text.append(Saying.UNDONE.in(french)).append('\n').toString();
    }

    /** Returns the steps that the operator must perform manually. */
    private static String byHand(WantedSystem.Result wanted, boolean french) {
        StringBuilder text = new StringBuilder();
        wanted.byHand()
                .forEach(each -> text.append(Saying.BY_HAND.in(french)).append(each).append('\n'));
        wanted.missingAddresses()
                .forEach(each -> text.append(Saying.ADDRESS.in(french)).append(each).append('\n'));
        return text.toString();
    }
}

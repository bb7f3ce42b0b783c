package io.aplomb.daemon;

import io.aplomb.api.platform.ClusterPart;
import io.aplomb.api.platform.ClusterPart.LinkPart;
import io.aplomb.api.platform.ClusterPart.NodePart;
import io.aplomb.api.platform.ClusterPart.NodeState;
import io.aplomb.api.platform.Picture;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.status.ClusterParts;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.NodeFiles;
import io.aplomb.host.control.Captured;
import io.aplomb.host.control.MachineServices;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.control.ThisMachine;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes console requests through this daemon to all machines: requests for the platform snapshot, and those that {@link MachineServices} serves. A machine that this one does not know is reached through one that does. Thread-safe. */
final class PlatformDesk implements AutoCloseable {

    /** The program name on the admin socket that selects this router. */
    static final String NAME = "machines";

    private static final String PICTURE = "picture";
    private static final String ASK = "ask";

    /** Request to run a pcs command on behalf of a user, on a node that has the configuration. */
    private static final String DEED = "deed";

    /** Request between machines for a status report. With {@link #PICTURE}, it includes the cluster. */
    private static final String STAND = "stand";

    /** Request between machines to forward a request to a third machine. */
    private static final String RELAY = "relay";

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    /** Time to wait for all machines together. A slower one is shown with its previous status. */
    private static final long PATIENCE_MS = 700;

    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String self;
    private final Path socket;
    private final NodeFiles files;
    private final NodeKeeper keeper;
    private final OtherMachines others;
    private final MachineServices services;
    private final ThisMachine machine;
    private final InstantSource clock;
    private final Map<String, Neighbour> neighbours = new ConcurrentHashMap<>();
    private @Nullable Picture picture;
    private long pictureNs;

    PlatformDesk(
            DaemonSettings settings,
            NodeKeeper keeper,
            OtherMachines others,
            MachineServices services,
            InstantSource clock) {
        this.self = settings.name();
        this.socket = settings.state().socket();
        this.files = new NodeFiles(settings.state().path());
        this.keeper = keeper;
        this.others = others;
        this.services = services;
        this.machine = new ThisMachine(self, settings.environment());
        this.clock = clock;
    }

    /** Serves a console request: {@code picture}, {@code ask MACHINE ARGUMENT...} or {@code deed AUTHOR ARGUMENT...}. */
    int carryOut(Caller caller) {
        List<String> words = caller.request().words();
        try {
            String asked = words.size() > 1 ? words.get(1) : "";
            caller.out()
                    .print(
                            switch (asked) {
                                case PICTURE -> PlatformJson.write(picture());
                                case ASK -> passOn(words.get(2), words.subList(3, words.size()));
                                case DEED -> deed(words.subList(1, words.size()));
                                default -> throw new IOException("unknown request: " + asked);
                            });
            return 0;
        } catch (IOException failed) {
            caller.err().print(failed.getMessage());
            return 1;
        }
    }

    /** Forwards a request. An action invalidates the cached snapshot, because the next action may refer to something that this one added. */
    private String passOn(String name, List<String> question) throws IOException {
        String answer = ask(name, question);
        if (question.indexOf(MachineServices.ACT) == 0) {
            synchronized (this) {
                picture = null;
            }
        }
        return answer;
    }

    /** Serves a request from another machine. */
    EnrolReply answer(List<String> words) {
        try {
            return new EnrolReply.Output(0, answered(words), "");
        } catch (IOException failed) {
            return new EnrolReply.Output(1, "", String.valueOf(failed.getMessage()));
        }
    }

    private String answered(List<String> words) throws IOException {
        return switch (words.isEmpty() ? "" : words.getFirst()) {
            case STAND -> PlatformJson.write(stand(words.contains(PICTURE)));
            case RELAY -> {
                String to = words.get(1);
                List<String> question = words.subList(2, words.size());
                yield to.equals(self) ? answered(question) : direct(to, question);
            }
            case DEED -> carriedOut(words);
            case MachineServices.ACT -> {
                String outcome = services.answer(words);
                machine.forget();
                yield outcome;
            }
            default -> services.answer(words);
        };
    }

    /** Runs a pcs command. A witness has no configuration to change, so it forwards the command to a full node. */
    private String deed(List<String> words) throws IOException {
        if (!isWitness(membership())) {
            return carriedOut(words);
        }
        ClusterPart cluster = picture().cluster();
        String node =
                (cluster == null ? List.<NodePart>of() : cluster.nodes())
                        .stream()
                                .filter(each -> each.state() == NodeState.ONLINE && !each.witness())
                                .map(NodePart::name)
                                .findFirst()
                                .orElseThrow(
                                        () ->
                                                new IOException(
                                                        "%s is a witness, and no node that could run the command is reachable"
                                                                .formatted(self)));
        return ask(node, words);
    }

    private boolean isWitness(Optional<Membership> membership) {
        return membership
                .flatMap(known -> known.find(self))
                .filter(member -> member.kind() == Member.Kind.WITNESS)
                .isPresent();
    }

    /** Runs a pcs command through the local admin socket as the requesting user. */
    private String carriedOut(List<String> words) throws IOException {
        List<String> command = new ArrayList<>(List.of("pcs"));
        command.addAll(words.subList(2, words.size()));
        return PlatformJson.write(Captured.ask(socket, command, Map.of("USER", words.get(1))));
    }

    private MachineStand stand(boolean withCluster) throws IOException {
        Optional<ClusterNode> node = keeper.node();
        List<LinkPart> links =
                node.map(ClusterNode::view).map(ClusterParts::links).orElse(List.of());
        return new MachineStand(
                machine.part(), links, withCluster ? node.map(this::cluster).orElse(null) : null);
    }

    private ClusterPart cluster(ClusterNode node) {
        return ClusterParts.of(node.state(), node.view(), clock.instant());
    }

    private synchronized Picture picture() throws IOException {
        Picture known = picture;
        if (known != null && System.nanoTime() - pictureNs < FRESH_NS) {
            return known;
        }
        Optional<Membership> membership = membership();
        List<Member> members = membership.map(Membership::members).orElse(List.of());
        boolean knows = keeper.node().isPresent() && !isWitness(membership);
        List<String> question = knows ? List.of(STAND) : List.of(STAND, PICTURE);
        forget(members);
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (Member member : members) {
            if (!member.name().equals(self)) {
                asked.add(neighbour(member.name()).ask(question));
            }
        }
        MachineStand own = stand(true);
        await(asked);
        List<MachineStand> stands = new ArrayList<>(List.of(own));
        members.stream()
                .map(Member::name)
                .filter(name -> !name.equals(self))
                .sorted()
                .forEach(name -> stands.add(neighbour(name).stand()));
        Picture fresh = PlatformPicture.of(clock.millis(), self, membership.orElse(null), stands);
        picture = fresh;
        pictureNs = System.nanoTime();
        return fresh;
    }

    private static void await(List<CompletableFuture<Void>> asked) {
        try {
            CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                    .get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            LOG.debug("a machine did not respond in time: {}", late.toString());
        } catch (InterruptedException gone) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Membership> membership() throws IOException {
        Optional<ClusterNode> node = keeper.node();
        return node.isPresent() ? Optional.of(node.get().state().membership()) : files.membership();
    }

    private Neighbour neighbour(String name) {
        return neighbours.computeIfAbsent(name, this::neighbourOf);
    }

    private Neighbour neighbourOf(String name) {
        return new Neighbour(
                name,
                new Neighbour.Way() {
                    @Override
                    public @Nullable EnrolChannel open() throws IOException, CommandFailure {
                        return others.names().contains(name)
                                ? others.connect(name, addresses(name))
                                : null;
                    }

                    @Override
                    public String relayed(List<String> question) throws IOException {
                        return PlatformDesk.this.relayed(name, question);
                    }
                });
    }

    /** Closes the connections to machines that are no longer members. */
    private void forget(List<Member> members) {
        List<String> names = members.stream().map(Member::name).toList();
        for (String name : List.copyOf(neighbours.keySet())) {
            if (!names.contains(name)) {
                close(neighbours.remove(name));
            }
        }
    }

    private List<String> addresses(String name) throws IOException {
        return membership()
                .flatMap(membership -> membership.find(name))
                .map(Member::addresses)
                .orElseThrow(
                        () ->
                                new IOException(
                                        "'%s' is not a machine of this cluster".formatted(name)));
    }

    private String ask(String name, List<String> question) throws IOException {
        if (name.equals(self)) {
            return answered(question);
        }
        try {
            return others.names().contains(name) ? direct(name, question) : relayed(name, question);
        } catch (CommandFailure unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }

    private String direct(String name, List<String> question) throws IOException {
        try {
            EnrolReply reply =
                    others.ask(name, addresses(name), new EnrolRequest.Forward(question));
            if (reply instanceof EnrolReply.Output output && output.exit() == 0) {
                return output.output();
            }
            throw new IOException(
                    reply instanceof EnrolReply.Output output
                            ? output.errors()
                            : name + " sent an unexpected reply type");
        } catch (CommandFailure failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /** Sends a request through another member. Machines that were set up from one machine may know only that one. */
    private String relayed(String name, List<String> question) throws IOException {
        List<String> words = new ArrayList<>(List.of(RELAY, name));
        words.addAll(question);
        IOException failure =
                new IOException(
                        ("%s is not known to this machine or to any reachable one: run aplomb"
 + " host auth %s")
                                .formatted(name, name));
        for (Member member : membership().map(Membership::members).orElse(List.of())) {
            String way = member.name();
            try {
                if (!way.equals(self) && !way.equals(name) && others.names().contains(way)) {
                    return direct(way, words);
                }
            } catch (IOException | CommandFailure refused) {
                failure.addSuppressed(refused);
                LOG.debug("cannot reach {} through {}", name, way);
            }
        }
        throw failure;
    }

    private static void close(@Nullable Neighbour neighbour) {
        try {
            if (neighbour != null) {
                neighbour.close();
            }
        } catch (IOException gone) {
            LOG.debug("a connection was already closed: {}", gone.getMessage());
        }
    }

    @Override
    public void close() {
        neighbours.values().forEach(PlatformDesk::close);
    }
}

package io.aplomb.platform.site;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.valkey.KeyTransfer;
import io.aplomb.databases.valkey.ValkeyConnection;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.platform.model.Valkey;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.node.Application;
import io.aplomb.sites.node.SiteReport;
import io.aplomb.storage.restic.SpaceGuard;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of the applications' Valkey data in a switchover. Each site has its own servers. The
 * standby site fetches the keys once the applications have stopped. Any other keys of a standby
 * site are removed, at the latest before it takes over, so that no task runs a second time.
 * Thread-safe.
 */
final class SiteValkey {
    /** The stream that carries the keys of a set. */
    static final Operation<String, Operation.Empty> SEND =
            Operation.of("platform.send-valkey", String.class);

    private static final Logger LOG = LoggerFactory.getLogger(SiteValkey.class);
    private static final ValueType<Keys> KEYS =
            ValueType.of(
                    "site-valkey",
                    keys -> ByteString.copyFromUtf8(keys.name()),
                    bytes -> Keys.valueOf(bytes.toStringUtf8()));

    /** The directory, in that of the node's state, for the keys that a failover has left behind. */
    private static final String SET_ASIDE = "valkey-set-aside";

    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(30);

    /** The switchover whose keys this node has copied. */
    private volatile Attempt copied = Attempt.NONE;

    /** The keys that the servers of a site hold, from the time at which it becomes the standby. */
    private enum Keys {
        /** Those of the time at which it last served, or of a switchover that has not ended. */
        OBSOLETE,
        NONE
    }

    private record Attempt(String link, long epoch, long number) {
        static final Attempt NONE = new Attempt("", 0, 0);

        Attempt(Pairing site, long number) {
            this(site.link().identity(), site.ticket().epoch(), number);
        }
    }

    /** Returns the sets of a platform. */
    static List<ReplicaSet> sets(ClusterNode node) {
        return SetStore.names(node.state()).stream()
                .filter(name -> name.startsWith(Valkey.PREFIX))
                .map(name -> new SetStore(node, name).set())
                .toList();
    }

    boolean hasCopied(Pairing site, long attempt) {
        return copied.equals(new Attempt(site, attempt));
    }

    private static ReplicatedValue<Keys> keys(SiteContext context) {
        return new ReplicatedValue<>(context.node(), KEYS, "keys");
    }

    /** Records that the keys are no longer those of the site that serves. It needs no server. */
    static void markObsolete(SiteContext context) throws IOException, InterruptedException {
        if (!sets(context.node()).isEmpty()) {
            keys(context).update(known -> known.or(() -> Optional.of(Keys.OBSOLETE)));
        }
    }

    /** Undoes {@link #markObsolete} at a site that is no longer linked, and serves alone. */
    static void forget(SiteContext context) throws IOException, InterruptedException {
        if (keys(context).read().isPresent()) {
            keys(context).remove();
        }
    }

    /** Performs one round at a standby site. */
    synchronized void follow(SiteContext context, Pairing site, SiteReport active)
            throws IOException, InterruptedException {
        Progress theirs = active.state().progress();
        if (theirs.step() == Step.FREEZING
                && theirs.lossless()
                && !hasCopied(site, theirs.attempt())) {
            if (!sets(context.node()).isEmpty()) {
                discard(context, site);
                keys(context).update(_ -> Optional.of(Keys.OBSOLETE));
            }
            for (ReplicaSet set : sets(context.node())) {
                fetch(context, set, active.sender());
            }
            copied = new Attempt(site, theirs.attempt());
        } else if (theirs.step() == Step.ACTIVE && hasStopped(context, site)) {
            discard(context, site);
        }
    }

    /** A worker that is stopping puts its unfinished tasks back into the queue. */
    private static boolean hasStopped(SiteContext context, Pairing site) {
        return new Application(
                        context.node().state(), site.configuration().names(Item.Kind.RESOURCE))
                .isStopped();
    }

    /** Leaves a site that has been the standby only the keys that a switchover has brought. */
    synchronized void prepareStart(SiteContext context, Pairing site)
            throws IOException, InterruptedException {
        if (keys(context).read().isPresent()) {
            if (!site.ticket().lossless()) {
                discard(context, site);
            }
            keys(context).remove();
        }
    }

    /**
     * Empties the servers. After a failover or a new link, the keys may exist nowhere else, and are
     * saved.
     */
    private static void discard(SiteContext context, Pairing site)
            throws IOException, InterruptedException {
        Keys known = keys(context).read().orElse(Keys.NONE);
        if (known == Keys.NONE) {
            return;
        }
        for (ReplicaSet set : sets(context.node())) {
            try (ValkeyConnection server = connect(context, set)) {
                if (!site.ticket().lossless() || site.ticket().epoch() == 1) {
                    save(context, set, new KeyTransfer(server));
                }
                new KeyTransfer(server).clear();
                // A failover between its servers would otherwise bring the keys back.
                server.call("WAIT", set.members().size() - 1, SILENCE_LIMIT.toMillis() / 10);
            }
        }
        keys(context).update(_ -> Optional.of(Keys.NONE));
    }

    private static void save(SiteContext context, ReplicaSet set, KeyTransfer keys)
            throws IOException, InterruptedException {
        Path directory = context.daemon().state().resolve(SET_ASIDE);
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path partial = directory.resolve(set.name() + ".partial");
        Path file =
                directory.resolve(
                        "%s-%d.resp".formatted(set.name(), Instant.now().getEpochSecond()));
        try {
            SpaceGuard.run(
                    directory,
                    () -> {
                        try (FileChannel out =
                                FileChannel.open(partial, CREATE, TRUNCATE_EXISTING, WRITE)) {
                            if (keys.writeCommands(Channels.newOutputStream(out)) > 0) {
                                out.force(true);
                                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                                AtomicFile.syncDirectory(directory);
                                LOG.warn(
                                        "{}: the keys from before the failover are set aside in {}",
                                        set.name(),
                                        file);
                            }
                        }
                        return "";
                    });
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void fetch(SiteContext context, ReplicaSet set, String machine)
            throws IOException {
        try (ValkeyConnection server = connect(context, set);
                Socket socket = context.streams().open(machine, Call.of(SEND, set.name()))) {
            socket.setSoTimeout(Math.toIntExact(SILENCE_LIMIT.toMillis()));
            new KeyTransfer(server).receive(socket.getInputStream());
        } catch (IOException failed) {
            throw new IOException(
                    "cannot copy the keys of %s from %s: %s"
                            .formatted(
                                    set.name(),
                                    machine,
                                    Objects.requireNonNullElse(
                                            failed.getMessage(), "the connection has ended")),
                    failed);
        }
    }

    /** Serves the stream {@link #SEND}. */
    static void send(SiteContext context, String name, Socket socket) throws IOException {
        ReplicaSet set =
                sets(context.node()).stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IOException("there is no such set"));
        try (ValkeyConnection server = connect(context, set)) {
            new KeyTransfer(server).send(socket.getOutputStream());
        }
    }

    private static ValkeyConnection connect(SiteContext context, ReplicaSet set)
            throws IOException {
        String address =
                context.node()
                        .state()
                        .membership()
                        .find(set.primary())
                        .filter(_ -> set.phase() instanceof Phase.Serving)
                        .orElseThrow(() -> new IOException(set.name() + " has no primary"))
                        .addresses()
                        .getFirst();
        return ValkeyConnection.open(
                new InetSocketAddress(address, set.settings().port()),
                "default",
                new SecretStore(context.node(), context.daemon().state())
                        .value(set.settings().text(Option.PASSWORD_SECRET)),
                SILENCE_LIMIT);
    }
}

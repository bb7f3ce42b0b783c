package io.aplomb.cluster.notify;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.api.notify.Notification;
import io.aplomb.cluster.alert.AlertDispatcher;
import io.aplomb.cluster.alert.AlertDispatcher.Delivery;
import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertLog;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.alert.Recipients;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.rules.RuleInput;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.host.notify.Destination;
import io.aplomb.host.notify.NotificationService;
import io.aplomb.host.notify.RetryPolicy;
import io.aplomb.host.notify.UndeliveredException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers cluster alerts to their recipients while this node is the leader. Delivery progress is
 * replicated, so the next leader resumes where this one stopped. Any node sends the alerts about
 * its own quorum.
 *
 * <p>{@link #update} must be called from one thread at a time, and never waits for a recipient.
 */
public final class AlertService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlertService.class);

    /** Polling interval while alerts are waiting to become due. */
    private static final long TICK_MS = 200;

    /** Delay before retrying a failed commit of the delivery progress. */
    private static final long COMMIT_RETRY_NS = 1_000_000_000;

    private static final long SHUTDOWN_TIMEOUT_MS = 2_000;

    private final String self;
    private final Function<Command, CompletableFuture<?>> submit;
    private final SecretSource source;
    private final List<Duration> retryDelays;
    private final NotificationService notifications = new NotificationService();
    private final ScriptAlertChannel scripts;
    private final AlertDispatcher dispatcher = new AlertDispatcher();
    private final ServiceLoader<PlannedMaintenance> maintenances =
            ServiceLoader.load(PlannedMaintenance.class);
    private final LinkedBlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final ExecutorService deliveries = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;

    /**
     * Arguments of the last update. Only the caller of {@link #update} accesses these two fields.
     */
    private @Nullable AlertLog lastLog;

    private boolean seenLeading;

    /** Whether this node is the leader. Deliveries check it before retrying. */
    private volatile boolean isLeader;

    /** This field and the following ones are confined to the alert thread. */
    private @Nullable ClusterState state;

    /** The last quorum alert to each recipient, by key, which the next one must follow. */
    private final Map<String, CompletableFuture<Void>> quorumDeliveries = new HashMap<>();

    /** The number of the alert that reported the current loss of quorum. */
    private long quorumIncident;

    private boolean committing;
    private long nextCommitNs;

    /**
     * Starts the alert thread.
     *
     * @param submit commits a command to the replicated log
     */
    public AlertService(
            String self, Function<Command, CompletableFuture<?>> submit, SecretSource source) {
        this(self, submit, source, new ScriptAlertChannel(), RetryPolicy.DEFAULT.delays());
    }

    /** Creates an instance with a custom script channel and retry delays, for tests. */
    AlertService(
            String self,
            Function<Command, CompletableFuture<?>> submit,
            SecretSource source,
            ScriptAlertChannel scripts,
            List<Duration> retryDelays) {
        this.self = self;
        this.submit = submit;
        this.source = source;
        this.scripts = scripts;
        this.retryDelays = List.copyOf(retryDelays);
        this.thread = Thread.ofVirtual().name("alerts-" + self).start(this::run);
    }

    /**
     * Supplies the current state and whether this node is responsible for sending its alerts. Cheap
     * if nothing has changed.
     */
    public void update(ClusterState current, boolean leading) {
        AlertLog alertLog = current.alertLog();
        if (alertLog == lastLog && leading == seenLeading) {
            return;
        }
        lastLog = alertLog;
        seenLeading = leading;
        isLeader = leading;
        events.add(() -> state = current);
    }

    /**
     * Sends an alert about this node's quorum, which cannot be committed. Its number is its time in
     * milliseconds, which is above all numbers in the alert log. Thread-safe; does not block.
     *
     * @param known the last state known to this node, which names the recipients
     * @param atMs the time of the event, in milliseconds since the epoch
     */
    public void sendLocal(AlertEvent.QuorumChanged event, ClusterState known, long atMs) {
        events.add(() -> dispatchLocal(event, known, atMs));
    }

    private void dispatchLocal(AlertEvent.QuorumChanged event, ClusterState known, long atMs) {
        quorumIncident = event.present() ? quorumIncident : atMs;
        AlertMessage message =
                new AlertMessage(
                        event.present() ? Notification.Status.RECOVERED : Notification.Status.ALARM,
                        quorumIncident,
                        List.of(new AlertRecord(atMs, atMs, event, quorumIncident)));
        for (Recipient recipient : recipients(known)) {
            if (recipient.selects(event)) {
                quorumDeliveries.put(
                        recipient.key(),
                        quorumDeliveries
                                .getOrDefault(
                                        recipient.key(), CompletableFuture.completedFuture(null))
                                .thenRunAsync(
                                        () -> deliverLocal(recipient, message, sender(known)),
                                        deliveries));
            }
        }
    }

    private void deliverLocal(Recipient recipient, AlertMessage message, AlertSender sender) {
        try {
            deliver(recipient, message, sender);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException defect) {
            LOG.error("internal error while sending an alert to {}", recipient.key(), defect);
        }
    }

    static List<Recipient> recipients(ClusterState state) {
        return Recipients.of(
                state.configuration(), RuleInput.at(OffsetDateTime.now(ZoneId.systemDefault())));
    }

    private AlertSender sender(ClusterState of) {
        return new AlertSender(name(of), of.membership().id(), self, ZoneId.systemDefault());
    }

    private void run() {
        try {
            while (true) {
                step(isWaiting() ? poll() : events.take());
            }
        } catch (InterruptedException interrupted) {
            LOG.debug("the alert service is stopping");
        }
    }

    private void step(@Nullable Runnable event) {
        try {
            if (event != null) {
                event.run();
            }
            if (events.isEmpty()) {
                dispatch();
            }
        } catch (RuntimeException defect) {
            // Keep running, so that other recipients still get their alerts.
            LOG.error("internal error in the alert service", defect);
        }
    }

    private @Nullable Runnable poll() throws InterruptedException {
        return events.poll(TICK_MS, TimeUnit.MILLISECONDS);
    }

    private boolean isWaiting() {
        ClusterState snapshot = state;
        return isLeader && snapshot != null && !snapshot.alertLog().pending().isEmpty();
    }

    private void dispatch() {
        ClusterState snapshot = state;
        if (!isLeader || snapshot == null || !snapshot.alertLog().hasRecipients()) {
            return;
        }
        for (PlannedMaintenance maintenance : maintenances) {
            maintenance
                    .maintainedNode(snapshot)
                    .ifPresent(node -> dispatcher.omitPlanned(snapshot.alertLog(), node));
        }
        List<Recipient> recipients = recipients(snapshot);
        AlertSender sender = sender(snapshot);
        for (Delivery delivery :
                dispatcher.next(snapshot.alertLog(), recipients, System.nanoTime())) {
            var _ = deliveries.submit(() -> deliver(delivery, sender));
        }
        commitProgress(snapshot.alertLog());
    }

    static String name(ClusterState state) {
        String name = state.property("cluster-name");
        return name == null || name.isEmpty() ? state.membership().cluster() : name;
    }

    /** Commits the delivery progress to the replicated log. */
    private void commitProgress(AlertLog alertLog) {
        Map<String, Long> delivered = dispatcher.uncommittedOffsets(alertLog);
        if (delivered.isEmpty() || committing || System.nanoTime() - nextCommitNs < 0) {
            return;
        }
        committing = true;
        var _ =
                submit.apply(new Command.AlertsDelivered(delivered))
                        .whenComplete(
                                (_, failure) ->
                                        events.add(
                                                () -> {
                                                    committing = false;
                                                    nextCommitNs =
                                                            failure == null
                                                                    ? System.nanoTime()
                                                                    : System.nanoTime()
                                                                            + COMMIT_RETRY_NS;
                                                }));
    }

    private void deliver(Delivery delivery, AlertSender sender) {
        boolean done = true;
        try {
            for (AlertMessage message : delivery.messages()) {
                done &= deliver(delivery.recipient(), message, sender);
            }
        } catch (InterruptedException ended) {
            done = false;
        } catch (RuntimeException defect) {
            LOG.error(
                    "internal error while sending an alert to {}",
                    delivery.recipient().key(),
                    defect);
        }
        boolean delivered = done;
        events.add(
                () -> {
                    if (delivered) {
                        dispatcher.finished(delivery);
                    } else {
                        dispatcher.abandoned(delivery);
                    }
                });
    }

    /** Delivers a message, with retries. Returns false if the delivery is left to another node. */
    private boolean deliver(Recipient configured, AlertMessage message, AlertSender sender)
            throws InterruptedException {
        SecretExpansion secrets = new SecretExpansion(source);
        Recipient recipient = configured.withValues(secrets::expand);
        Optional<String> missing = secrets.failure();
        if (missing.isPresent()) {
            LOG.warn("alert {}: {}", recipient.key(), missing.get());
            return true;
        }
        Optional<String> transport = recipient.transport();
        if (transport.isPresent() && !AlertTransports.names().contains(transport.get())) {
            LOG.warn("alert {}: unknown transport {}", recipient.key(), recipient.path());
            return true;
        }
        Notification notification = sender.notification(recipient, message);
        boolean local = message.mainRecord().event() instanceof AlertEvent.QuorumChanged;
        try {
            if (transport.isEmpty()) {
                String output = scripts.deliver(recipient, message, sender);
                if (!output.isEmpty()) {
                    LOG.info("alert {}: {}", recipient.key(), secrets.redact(output));
                }
            } else if (!send(transport.get(), recipient, notification, local, secrets)) {
                return false;
            }
            LOG.debug("alert {}: delivered {}", recipient.key(), message);
        } catch (UndeliveredException failure) {
            logFailure(recipient, notification, failure, secrets, "giving up");
        }
        return true;
    }

    /**
     * Returns false if this node stops before a retry, or loses the leadership that a replicated
     * alert needs.
     */
    private boolean send(
            String transport,
            Recipient recipient,
            Notification notification,
            boolean local,
            SecretExpansion secrets)
            throws UndeliveredException, InterruptedException {
        Destination destination =
                new Destination(
                        transport, recipient.value(), recipient.options(), recipient.timeoutMs());
        RetryPolicy policy = new RetryPolicy(NotificationService.retries(destination), retryDelays);
        return policy.run(
                () -> notifications.send(destination, notification),
                (failure, delay) -> {
                    logFailure(recipient, notification, failure, secrets, "trying again");
                    return !ended.await(delay.toMillis(), TimeUnit.MILLISECONDS)
                            && (local || isLeader);
                });
    }

    private static void logFailure(
            Recipient recipient,
            Notification notification,
            UndeliveredException failure,
            SecretExpansion secrets,
            String consequence) {
        LOG.warn(
                "alert {}: {} could not deliver \"{}\": {}; {}",
                recipient.key(),
                recipient.path(),
                notification.subject(),
                secrets.redact(String.valueOf(failure.getMessage())),
                consequence);
    }

    /**
     * Stops the service. Deliveries in progress get a short time to finish; those waiting for a
     * retry are abandoned.
     */
    @Override
    public void close() {
        isLeader = false;
        ended.countDown();
        thread.interrupt();
        deliveries.shutdown();
        try {
            if (!deliveries.awaitTermination(SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("aborting the alert deliveries in progress");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            deliveries.shutdownNow();
            notifications.close();
        }
    }
}

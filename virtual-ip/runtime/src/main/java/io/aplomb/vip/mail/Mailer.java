package io.aplomb.vip.mail;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.host.notify.Destination;
import io.aplomb.host.notify.MailMessage;
import io.aplomb.host.notify.MailSender;
import io.aplomb.host.notify.RetryPolicy;
import io.aplomb.host.notify.UndeliveredException;
import io.aplomb.host.process.LocalHost;
import io.aplomb.vip.model.GlobalDefinitions;
import io.aplomb.vip.model.GlobalDefinitions.Mail;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queue that sends e-mail to the administrator on its own thread, so that callers never wait for
 * the mail server. Thread-safe.
 *
 * <p>Unlike keepalived, it retries failed deliveries, because the network is often impaired when
 * there is something to report. Further messages wait in a bounded queue meanwhile.
 */
public final class Mailer implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

    /** Queue limit. A longer backlog would be out of date. */
    private static final int MAX_QUEUED = 100;

    private static final List<Duration> DEFAULT_RETRY_DELAYS =
            List.of(Duration.ofSeconds(5), Duration.ofSeconds(30));

    private static final Duration DEFAULT_CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** An empty element marks the end of the queue. */
    private final BlockingQueue<Optional<QueuedMail>> queue = new LinkedBlockingQueue<>(MAX_QUEUED);

    private final RetryPolicy retryPolicy;
    private final Duration closeTimeout;
    private final Thread thread;
    private volatile @Nullable Outbox outbox;
    private final CountDownLatch closing = new CountDownLatch(1);

    /**
     * SMTP settings of one configuration.
     *
     * @param machine the name that prefixes each subject
     */
    private record Outbox(
            String server, Destination destination, List<String> recipients, String machine) {
        void send(MailMessage message) throws UndeliveredException {
            String subject = "[%s] %s".formatted(machine, message.subject());
            MailSender.send(
                    destination,
                    recipients,
                    machine,
                    new MailMessage(subject, message.text() + "\r\n"));
        }
    }

    /** Message with the outbox through which to send it. */
    private record QueuedMail(Outbox outbox, MailMessage message) {}

    /** Starts the mailer. It sends nothing while no server or no recipient is configured. */
    public Mailer(GlobalDefinitions global) {
        this(global, DEFAULT_RETRY_DELAYS, DEFAULT_CLOSE_TIMEOUT);
    }

    /**
     * Starts the mailer with custom timing.
     *
     * @param retryDelays the delay before each retry
     * @param closeTimeout how long {@link #close} waits for queued messages
     */
    Mailer(GlobalDefinitions global, List<Duration> retryDelays, Duration closeTimeout) {
        this.retryPolicy = RetryPolicy.of(retryDelays);
        this.closeTimeout = closeTimeout;
        this.outbox = outbox(global);
        this.thread = Thread.ofVirtual().name("mail").start(this::run);
    }

    private static @Nullable Outbox outbox(GlobalDefinitions global) {
        Mail mail = global.mail();
        String server = mail.serverHost();
        if (server == null || mail.recipients().isEmpty()) {
            return null;
        }
        Map<String, String> options = new HashMap<>();
        options.put("server", server);
        options.put("port", Integer.toString(mail.serverPort()));
        options.put("from", mail.from() == null ? "keepalived@" + LocalHost.name() : mail.from());
        options.put("helo", Objects.requireNonNullElse(mail.heloName(), ""));
        long timeoutMs = TimeUnit.NANOSECONDS.toMillis(mail.connectTimeoutNs());
        Destination destination = new Destination(AlertTransports.MAIL, "", options, timeoutMs);
        return new Outbox(server, destination, mail.recipients(), global.routerId());
    }

    /** Applies a new configuration to subsequent messages. */
    public void reconfigure(GlobalDefinitions global) {
        outbox = outbox(global);
    }

    /** Queues a message, or drops it with a warning if that is impossible. */
    public void send(MailMessage message) {
        Outbox current = outbox;
        if (current == null) {
            LOG.warn("no smtp_server or no notification_email; not sent: {}", message.subject());
        } else if (isClosing() || !queue.offer(Optional.of(new QueuedMail(current, message)))) {
            LOG.warn("{} e-mails are queued; not sent: {}", queue.size(), message.subject());
        }
    }

    private void run() {
        try {
            Optional<QueuedMail> queued = queue.take();
            while (queued.isPresent()) {
                deliver(queued.get());
                queued = queue.take();
            }
        } catch (InterruptedException e) {
            LOG.debug("mailer stopped with {} e-mails queued", queue.size());
        }
    }

    private void deliver(QueuedMail queued) throws InterruptedException {
        AtomicBoolean finalAttempt = new AtomicBoolean(isClosing());
        try {
            boolean sent =
                    retryPolicy.run(
                            () -> queued.outbox().send(queued.message()),
                            (failure, delay) -> {
                                if (finalAttempt.get()) {
                                    logFailure(queued, failure, "not sent");
                                    return false;
                                }
                                logFailure(queued, failure, "trying again");
                                // Closing cuts the delay short and triggers one final attempt.
                                finalAttempt.set(
                                        closing.await(delay.toNanos(), TimeUnit.NANOSECONDS));
                                return true;
                            });
            if (sent) {
                LOG.debug("sent: {}", queued.message().subject());
            }
        } catch (UndeliveredException failure) {
            logFailure(queued, failure, "not sent");
        }
    }

    private static void logFailure(
            QueuedMail queued, UndeliveredException failure, String consequence) {
        LOG.warn(
                "e-mail via {}: {}; {}: {}",
                queued.outbox().server(),
                failure.getMessage(),
                consequence,
                queued.message().subject());
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    /** Sends queued messages for a limited time and drops the rest. */
    @Override
    public void close() {
        closing.countDown();
        try {
            if (!queue.offer(Optional.empty()) || !thread.join(closeTimeout)) {
                LOG.warn("queued e-mail was not sent before shutdown");
                thread.interrupt();
                thread.join(closeTimeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

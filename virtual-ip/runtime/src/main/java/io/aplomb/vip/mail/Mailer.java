package io.aplomb.vip.mail;

import io.aplomb.host.notify.MailMessage;
import io.aplomb.host.notify.SmtpSender;
import io.aplomb.vip.model.GlobalDefinitions;
import io.aplomb.vip.model.GlobalDefinitions.Mail;
import jakarta.mail.MessagingException;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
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

    private final List<Duration> retryDelays;
    private final Duration closeTimeout;
    private final Thread thread;
    private volatile @Nullable Outbox outbox;
    private final CountDownLatch closing = new CountDownLatch(1);

    /** Message with the outbox through which to send it. */
    private record QueuedMail(Outbox outbox, MailMessage message) {}

    /** Starts the mailer. It sends nothing while no server or no recipient is configured. */
    public Mailer(GlobalDefinitions global) {
        this(global, DEFAULT_RETRY_DELAYS, DEFAULT_CLOSE_TIMEOUT);
    }

    /**
     * Starts the mailer with custom timing. @param retryDelays the delay before each retry @param
     * closeTimeout how long {@link #close} waits for queued messages
     */
    Mailer(GlobalDefinitions global, List<Duration> retryDelays, Duration closeTimeout) {
        this.retryDelays = List.copyOf(retryDelays);
        this.closeTimeout = closeTimeout;
        this.outbox = outbox(global);
        this.thread = Thread.ofVirtual().name("mail").start(this::run);
    }

    private static @Nullable Outbox outbox(GlobalDefinitions global) {
        Mail mail = global.mail();
        String server = mail.serverHost();
        return server == null || mail.recipients().isEmpty()
                ? null
                : new Outbox(server, mail, global.routerId());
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
        for (int tries = 0; ; tries++) {
            boolean last = tries == retryDelays.size() || isClosing();
            try {
                queued.outbox().send(queued.message());
                LOG.debug("sent: {}", queued.message().subject());
                return;
            } catch (MessagingException failure) {
                LOG.warn(
                        "e-mail via {}: {}; {}: {}",
                        queued.outbox().server(),
                        SmtpSender.reason(failure),
                        last ? "not sent" : "trying again",
                        queued.message().subject());
            }
            if (last) {
                return;
            }
            // Closing cuts the delay short and triggers one final attempt.
            boolean _ = closing.await(retryDelays.get(tries).toNanos(), TimeUnit.NANOSECONDS);
        }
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
                boolean _ = thread.join(closeTimeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

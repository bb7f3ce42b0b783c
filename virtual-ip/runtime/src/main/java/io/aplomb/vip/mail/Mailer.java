package io.aplomb.vip.mail;

import io.aplomb.host.notify.Letter;
import io.aplomb.host.notify.Post;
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

/** Queue that sends e-mail to the administrator on its own thread, so that callers never wait for the mail server. Thread-safe. <p>Unlike keepalived, it retries failed deliveries, because the network is often impaired when there is something to report. Further messages wait in a bounded queue meanwhile. */
public final class Mailer implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

    /** Queue limit. A longer backlog would be out of date. */
    private static final int MOST_WAITING = 100;

    private static final List<Duration> USUAL_PAUSES =
            List.of(Duration.ofSeconds(5), Duration.ofSeconds(30));

    private static final Duration USUAL_LAST_PATIENCE = Duration.ofSeconds(3);

    /** An empty element marks the end of the queue. */
    private final BlockingQueue<Optional<Order>> orders = new LinkedBlockingQueue<>(MOST_WAITING);

    private final List<Duration> pauses;
    private final Duration lastPatience;
    private final Thread thread;
    private volatile @Nullable Outbox outbox;
    private final CountDownLatch closing = new CountDownLatch(1);

    /** Message with the outbox through which to send it. */
    private record Order(Outbox outbox, Letter letter) {}

    /** Starts the mailer. It sends nothing while no server or no recipient is configured. */
    public Mailer(GlobalDefinitions global) {
        this(global, USUAL_PAUSES, USUAL_LAST_PATIENCE);
    }

    /** Starts the mailer with custom timing. @param pauses the delay before each retry @param lastPatience how long {@link #close} waits for queued messages */
    Mailer(GlobalDefinitions global, List<Duration> pauses, Duration lastPatience) {
        this.pauses = List.copyOf(pauses);
        this.lastPatience = lastPatience;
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
    public void become(GlobalDefinitions global) {
        outbox = outbox(global);
    }

    /** Queues a message, or drops it with a warning if that is impossible. */
    public void send(Letter letter) {
        Outbox by = outbox;
        if (by == null) {
            LOG.warn("no smtp_server or no notification_email; not sent: {}", letter.subject());
        } else if (isClosing() || !orders.offer(Optional.of(new Order(by, letter)))) {
            LOG.warn("{} e-mails are queued; not sent: {}", orders.size(), letter.subject());
        }
    }

    private void run() {
        try {
            Optional<Order> order = orders.take();
            while (order.isPresent()) {
                deliver(order.get());
                order = orders.take();
            }
        } catch (InterruptedException asked) {
            LOG.debug("mailer stopped with {} e-mails queued", orders.size());
        }
    }

    private void deliver(Order order) throws InterruptedException {
        for (int tries = 0; ; tries++) {
            boolean last = tries == pauses.size() || isClosing();
            try {
                order.outbox().send(order.letter());
                LOG.debug("sent: {}", order.letter().subject());
                return;
            } catch (MessagingException failure) {
                LOG.warn(
                        "e-mail via {}: {}; {}: {}",
                        order.outbox().server(),
                        Post.reason(failure),
                        last ? "not sent" : "trying again",
                        order.letter().subject());
            }
            if (last) {
                return;
            }
            // Closing cuts the delay short and triggers one final attempt.
            boolean _ = closing.await(pauses.get(tries).toNanos(), TimeUnit.NANOSECONDS);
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
            if (!orders.offer(Optional.empty()) || !thread.join(lastPatience)) {
                LOG.warn("queued e-mail was not sent before shutdown");
                thread.interrupt();
                boolean _ = thread.join(lastPatience);
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }
}

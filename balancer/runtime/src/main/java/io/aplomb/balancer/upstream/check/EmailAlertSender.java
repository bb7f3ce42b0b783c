package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.LogSettings;
import io.aplomb.balancer.model.MailAlerts;
import io.aplomb.balancer.state.HealthOutcome;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.CheckResult;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends server state changes by email ({@code email-alert}). Each mailer receives its messages one
 * at a time, in order. Thread-safe; callers never wait for a mailer.
 */
final class EmailAlertSender {

    private static final Logger LOG = LoggerFactory.getLogger(EmailAlertSender.class);

    /** Maximum number of messages queued for a slow or unreachable mailer. */
    private static final int MAX_WAITING = 1_000;

    /** Idle time after which a sender thread exits, so the executors need no shutdown. */
    private static final long IDLE_SECONDS = 10;

    private final HealthChecks checks;
    private final Map<MailAlerts.Mailer, ExecutorService> mailers = new ConcurrentHashMap<>();

    EmailAlertSender(HealthChecks checks) {
        this.checks = checks;
    }

    /** Queues a log line for mailing if it reaches the backend's alert level. */
    void submit(ServerRuntime server, HealthOutcome.Line line) {
        LogSettings log = server.backendRuntime().config().log();
        MailAlerts alerts = log.mail();
        if (alerts == null || line.mailLevel().level() > alerts.level()) {
            return;
        }
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        AlertMail mail = new AlertMail(alerts, line.text(), now);
        for (MailAlerts.Mailer mailer : alerts.mailers()) {
            try {
                mailers.computeIfAbsent(mailer, EmailAlertSender::queue)
                        .execute(() -> send(mail, mailer, server));
            } catch (RejectedExecutionException full) {
                LOG.warn(
                        "the queue of mailer {} is full, alert dropped: {}",
                        mailer.name(),
                        line.text());
            }
        }
    }

    private static ExecutorService queue(MailAlerts.Mailer mailer) {
        ThreadPoolExecutor queue =
                new ThreadPoolExecutor(
                        1,
                        1,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(MAX_WAITING),
                        Thread.ofVirtual().name("mailer " + mailer.name()).factory());
        queue.allowCoreThreadTimeOut(true);
        return queue;
    }

    private void send(AlertMail mail, MailAlerts.Mailer mailer, ServerRuntime server) {
        CheckContext context = new CheckContext(server, checks);
        CheckResult result = new CheckRun(mail.to(mailer), context, checks.dialer()).run();
        if (result.status().isFailure()) {
            LOG.warn("mailer {} did not accept an alert{}", mailer.name(), result.logText());
        }
    }
}

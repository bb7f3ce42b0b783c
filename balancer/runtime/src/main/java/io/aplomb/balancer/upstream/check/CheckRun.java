package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.transport.BlockingDialer;
import io.aplomb.balancer.upstream.ProxyProtocol;
import io.aplomb.balancer.upstream.check.CheckConnection.CloseMode;
import io.aplomb.balancer.upstream.check.Conversation.MatchResult;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.Check;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a check script, from connecting to the result. Blocks, so it is meant for its
 * own virtual thread.
 */
final class CheckRun {
    /** Limits by how much a slow body delays the result, which is already known. */
    private static final long DISCARD_TIMEOUT_MS = 250;

    private static final int MAX_PORT = 65_535;

    private final CheckPlan plan;
    private final CheckContext context;
    private final BlockingDialer dialer;
    private final long startNs = System.nanoTime();
    private final boolean scripted;
    private @Nullable CheckConnection connection;
    private @Nullable Conversation conversation;

    /** The result if no further step follows. */
    private MatchResult last = new MatchResult(CheckStatus.UNKNOWN, 0, "");

    /** The expect step that produced that result, if any. */
    private CheckStep.@Nullable Expect lastMatched;

    CheckRun(CheckPlan plan, CheckContext context, BlockingDialer dialer) {
        this.plan = plan;
        this.context = context;
        this.dialer = dialer;
        this.scripted = plan.check().kind() == HealthCheck.Kind.TCP;
    }

    CheckResult run() {
        try {
            steps(plan.check().steps());
            MatchResult end = lastMatched == null ? last : successResult(lastMatched);
            return new CheckResult(end.status(), end.code(), elapsedMs(), end.info());
        } catch (CheckFailure failure) {
            return new CheckResult(failure.status(), failure.code(), elapsedMs(), failure.info());
        } finally {
            disconnect();
            context.variables().beginSession();
        }
    }

    private void steps(List<CheckStep> steps) throws CheckFailure {
        String comment = null;
        int number = 0;
        for (CheckStep step : steps) {
            number++;
            StepText text =
                    new StepText(
                            number, step.comment() == null ? comment : step.comment(), scripted);
            perform(step, text);
            if (!(step instanceof CheckStep.Expect)) {
                comment = step instanceof CheckStep.Comment ? step.comment() : null;
            }
        }
        conversation();
    }

    private void perform(CheckStep step, StepText text) throws CheckFailure {
        switch (step) {
            case CheckStep.Comment _ -> {}
            case CheckStep.SetVariable set -> {
                context.apply(set);
                last = new MatchResult(last.status(), 0, last.info());
            }
            case CheckStep.Connect connect -> connect(connect, text);
            case CheckStep.Send _, CheckStep.SendFormat _, CheckStep.HttpSend _ -> {
                conversation().send(step);
                lastMatched = null;
                last = new MatchResult(CheckStatus.L7_OK, 0, text.success());
            }
            case CheckStep.Expect expect -> expect(expect, text);
        }
    }

    private void expect(CheckStep.Expect step, StepText text) throws CheckFailure {
        MatchResult found;
        try {
            found = conversation().expect(step, text);
        } catch (SocketTimeoutException timeout) {
            throw new CheckFailure(
                    CheckStatusLookup.named(step.timeoutStatus(), CheckStatus.L7_TIMEOUT),
                    text.location(step));
        } catch (IOException broken) {
            throw new CheckFailure(
                    CheckStatus.SOCKET_ERROR,
                    CheckConnection.errorText(broken) + text.location(step));
        }
        if (found.status().isFailure()) {
            int code = context.integer(step.statusCode(), found.code());
            String info = step.onError() == null ? found.info() : step.onError().render(context);
            throw new CheckFailure(
                    CheckStatusLookup.named(step.errorStatus(), found.status()),
                    code,
                    text.commented(info));
        }
        last = found;
        lastMatched = found.status() == CheckStatus.L7_OK_CONDITIONAL ? null : step;
    }

    /**
     * Builds the success result from the last expect step, whose formats may read variables set
     * after it.
     */
    private MatchResult successResult(CheckStep.Expect step) {
        return new MatchResult(
                CheckStatusLookup.named(step.okStatus(), last.status()),
                context.integer(step.statusCode(), last.code()),
                step.onSuccess() == null ? last.info() : step.onSuccess().render(context));
    }

    /**
     * Returns the current conversation. A script without a connect step connects with the server's
     * settings.
     */
    private Conversation conversation() throws CheckFailure {
        if (conversation == null) {
            connect(plan.defaultConnect(), new StepText(0, null, scripted));
        }
        return Check.present(conversation, "connection of a check");
    }

    private void connect(CheckStep.Connect step, StepText text) throws CheckFailure {
        disconnect();
        lastMatched = null;
        CheckStep.Connect settings = step.defaults() ? plan.defaultConnect() : step;
        boolean tls = step.tls() || settings.tls();
        boolean sendProxy = step.sendProxy() || settings.sendProxy();
        CheckConnection opened = newConnection(step, tls || sendProxy);
        connection = opened;
        try {
            if (tls) {
                opened.startTls(
                        () -> openConnection(opened, sendProxy),
                        plan.tlsContext().get(),
                        step.sni() == null ? settings.sni() : step.sni(),
                        step.alpn().isEmpty() ? settings.alpn() : step.alpn());
            } else {
                openConnection(opened, sendProxy);
            }
            conversation =
                    plan.check().kind() == HealthCheck.Kind.HTTP
                            ? new HttpConversation(
                                    opened,
                                    step.protocol() == null ? settings.protocol() : step.protocol(),
                                    context,
                                    plan)
                            : new TcpConversation(opened, context, plan.bufferBytes());
        } catch (CheckFailure failure) {
            throw new CheckFailure(failure.status(), failure.info() + text.location(step));
        }
        last = new MatchResult(tls ? CheckStatus.L6_OK : CheckStatus.L4_OK, 0, text.success());
    }

    private CheckConnection newConnection(CheckStep.Connect step, boolean handshakes) {
        int port = context.integer(step.computedPort(), step.port());
        boolean silent =
                !handshakes
                        && plan.check().steps().stream()
                                .allMatch(CheckStep.Connect.class::isInstance);
        CloseMode reset = silent ? CloseMode.EARLY_RESET : CloseMode.RESET;
        return new CheckConnection(
                plan.targetFor(step.address(), port > MAX_PORT ? 0 : port),
                plan.route()
                        .forProbe(
                                step.viaSocks4()
                                        || (step.defaults() && plan.defaultConnect().viaSocks4())),
                step.linger() ? CloseMode.CLOSE : reset);
    }

    private void openConnection(CheckConnection opened, boolean sendProxy) throws CheckFailure {
        opened.open(plan.connectTimeoutMs(), dialer);
        context.connected(opened.facts());
        opened.resetTimeout(plan.answerTimeoutMs());
        if (sendProxy) {
            boolean neverLocal =
                    context.proxies().config().global().tuning().checks().neverSendLocal();
            opened.send(ProxyProtocol.ofCheck(plan.proxyVersion(), opened.facts(), neverLocal));
        }
    }

    private void disconnect() {
        if (conversation != null) {
            if (connection != null && connection.closeMode() == CloseMode.CLOSE) {
                connection.resetTimeout(DISCARD_TIMEOUT_MS);
                conversation.discardResponse();
            }
            conversation.close();
            conversation = null;
        }
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}

package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.upstream.check.Conversation.MatchResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The send and expect steps of {@code tcp-check} and of the built-in check scripts. */
final class TcpConversation implements Conversation {
    private static final HexFormat DIGITS = HexFormat.of().withUpperCase();

    private final CheckConnection connection;
    private final CheckContext context;
    private final byte[] received;
    private int length;
    private boolean ended;

    TcpConversation(CheckConnection connection, CheckContext context, int bufferBytes) {
        this.connection = connection;
        this.context = context;
        this.received = new byte[bufferBytes];
    }

    @Override
    public void send(CheckStep step) throws CheckFailure {
        connection.send(
                switch (step) {
                    case CheckStep.Send send -> send.data().toArray();
                    case CheckStep.SendFormat send ->
                            send.binary()
                                    ? binary(send.data())
                                    : ByteStrings.of(send.data().render(context));
                    default ->
                            throw new IllegalArgumentException(
                                    "not a tcp-check send step: " + step);
                });
        length = 0;
    }

    @Override
    public MatchResult expect(CheckStep.Expect step, StepText text)
            throws IOException, CheckFailure {
        while (!ended && length < received.length) {
            boolean enough = length >= Math.max(1, step.minBytes());
            MatchResult found = enough ? decide(step, text, step.minBytes() > 0) : null;
            if (found != null) {
                return found;
            }
            int read = connection.read(received, length);
            ended = read < 0;
            length += Math.max(0, read);
            context.responseReceived(
                    null, new CopiedPayload(Arrays.copyOf(received, length), true, -1));
        }
        if (length == 0) {
            throw new CheckFailure(
                    CheckStatusLookup.named(step.errorStatus(), CheckStatus.L7_RESPONSE),
                    text.empty());
        }
        return Objects.requireNonNullElse(
                decide(step, text, true), new MatchResult(CheckStatus.L7_RESPONSE, 0, ""));
    }

    /** Evaluates the expectation, or returns null if more data is needed. */
    private @Nullable MatchResult decide(CheckStep.Expect step, StepText text, boolean isFinal)
            throws CheckFailure {
        if (step.expectation() instanceof Expectation.MySqlPackets(int packets)) {
            MySqlResponse response = new MySqlResponse(received, length);
            return response.has(packets)
                    ? new MatchResult(CheckStatus.L7_OK, 0, response.version())
                    : null;
        }
        if (step.expectation() instanceof Expectation.AgentHello) {
            return SpopResponse.evaluate(ByteBuffer.wrap(received, 0, length));
        }
        if (step.expectation() instanceof Expectation.LdapBound) {
            return LdapResponse.evaluate(ByteBuffer.wrap(received, 0, length));
        }
        boolean found = matches(step.expectation());
        if (!found && !isFinal) {
            return null;
        }
        return found == step.negated()
                ? new MatchResult(CheckStatus.L7_RESPONSE, 0, text.mismatch(step))
                : new MatchResult(CheckStatus.L7_OK, 0, text.success());
    }

    private boolean matches(Expectation expectation) throws CheckFailure {
        String text = new String(received, 0, length, StandardCharsets.ISO_8859_1);
        return switch (expectation) {
            case Expectation.Binary(Bytes wanted) ->
                    text.contains(ByteStrings.text(wanted.toArray()));
            case Expectation.BinaryFormat(LogFormat wanted) ->
                    text.contains(ExpectMatcher.nonEmpty(ByteStrings.text(binary(wanted))));
            case Expectation.BinaryPattern(CompiledRegex wanted) ->
                    Regexes.matches(wanted, DIGITS.formatHex(received, 0, length));
            default -> ExpectMatcher.text(expectation, text, context);
        };
    }

    private byte[] binary(LogFormat digits) throws CheckFailure {
        try {
            return DIGITS.parseHex(digits.render(context));
        } catch (IllegalArgumentException e) {
            throw new CheckFailure(
                    CheckStatus.L7_RESPONSE, "Failed to parse log-format binary string");
        }
    }
}

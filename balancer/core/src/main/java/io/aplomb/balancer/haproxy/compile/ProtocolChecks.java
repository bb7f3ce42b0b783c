package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.EvaluationStage;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Built-in protocol checks, defined as send/expect scripts (manual 4.2 "option ..."). */
final class ProtocolChecks {

    /** An LDAPv3 bind request without name and password (RFC 4511 4.2). */
    private static final String LDAP_BIND = "300c020101600702010304008000";

    /** A HAPROXY-HELLO frame for a health check (SPOE.txt 3.2.4), with frames of 16380 bytes. */
    private static final String SPOP_HELLO =
            "\0\0\0N\1\0\0\0\1\0\0"
                    + "\22supported-versions\10\3"
                    + "2.0"
                    + "\16max-frame-size\3\374\360\6"
                    + "\14capabilities\10\0"
                    + "\13healthcheck\21";

    /** The text of an SMTP reply's first line (RFC 5321 4.2). */
    private static final String SMTP_TEXT = "%[res.payload(4,0),ltrim(' '),cut_crlf]";

    private static final String FIRST_LINE = "%[res.payload(0,0),cut_crlf]";

    /** AuthenticationOk or a request to authenticate, as hexadecimal digits. */
    private static final String POSTGRESQL_AUTHENTICATION = "^52000000..0000000[02-9A-C]";

    private static final int POSTGRESQL_PROTOCOL = 196_608;

    private final LoadContext load;

    ProtocolChecks(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        on(registry, "option redis-check", this::redis);
        on(registry, "option smtpchk", this::smtp);
        on(
                registry,
                "option spop-check",
                _ -> List.of(send(SPOP_HELLO), expect(new Expectation.AgentHello())));
        on(registry, "option ldap-check", this::ldap);
        on(registry, "option pgsql-check", this::postgresql);
        on(registry, "option mysql-check", this::mysql);
        on(registry, "option ssl-hello-chk", this::sslHello);
    }

    /** Parser that turns one protocol's arguments into its script. */
    @FunctionalInterface
    private interface Script {
        List<CheckStep> read(Line line) throws InvalidLineException;
    }

    private static void on(Registry<ProxyDraft> registry, String option, Script script) {
        registry.onInvertible(
                option,
                (line, proxy) -> {
                    CheckDraft check = proxy.backend.check;
                    if (line.isModified()) {
                        check.kind = HealthCheck.Kind.CONNECT;
                        check.protocolSteps = null;
                        return;
                    }
                    check.protocolSteps = script.read(line);
                    check.kind = HealthCheck.Kind.PROTOCOL;
                    line.end();
                });
    }

    private List<CheckStep> redis(Line line) {
        return List.of(
                send("*1\r\n$4\r\nPING\r\n"),
                expect(
                        new Expectation.Text(bytes("+PONG\r\n")),
                        0,
                        "L7STS",
                        format(line, FIRST_LINE),
                        Expressions.literal("Redis server is ok")));
    }

    private List<CheckStep> smtp(Line line) throws InvalidLineException {
        String hello = "HELO localhost";
        if (line.hasNext()) {
            String command = line.text("HELO or EHLO").toUpperCase(Locale.ROOT);
            if (line.hasNext()) {
                hello = (command.equals("EHLO") ? "EHLO " : "HELO ") + line.text("a domain");
            }
        }
        return List.of(
                CheckStep.Connect.byDefault(true),
                expect(text("^\\d{3}[- \r]"), 4, "L7RSP", format(line, FIRST_LINE), null),
                smtpReply(line, "^2\\d\\d[- \r]", 4),
                send(hello + "\r\n"),
                smtpReply(line, "^(2\\d\\d-[^\r]*\r\n)*2\\d\\d[ \r]", 0),
                send("QUIT\r\n"),
                smtpReply(line, "^2\\d\\d[- \r]", 4));
    }

    private CheckStep smtpReply(Line line, String pattern, int minBytes)
            throws InvalidLineException {
        LogFormat replyText = format(line, SMTP_TEXT);
        SampleExpression code =
                load.expressions()
                        .expression(
                                line.keyword(), "res.payload(0,3)", EvaluationStage.HEALTH_CHECK);
        return new CheckStep.Expect(
                null,
                false,
                text(pattern),
                minBytes,
                null,
                "L7STS",
                null,
                replyText,
                replyText,
                code);
    }

    /**
     * Returns the script of {@code ssl-hello-chk}. Any TLS server replies to a hello with a
     * handshake record or an alert.
     */
    private List<CheckStep> sslHello(Line line) {
        return List.of(
                new CheckStep.Send(null, SslHello.bytes()),
                new CheckStep.Expect(
                        null,
                        false,
                        digits("^1[56]"),
                        5,
                        "L6OK",
                        "L6RSP",
                        "L6TOUT",
                        null,
                        null,
                        null));
    }

    private List<CheckStep> ldap(Line line) {
        return List.of(
                new CheckStep.Send(null, Bytes.of(HexFormat.of().parseHex(LDAP_BIND))),
                expect(new Expectation.LdapBound()));
    }

    private List<CheckStep> postgresql(Line line) throws InvalidLineException {
        line.oneOf("parameter", List.of("user"));
        ConfigToken user = line.take("a user name");
        byte[] parameters = ByteStrings.of("user\0" + user.text() + "\0\0");
        ByteBuffer startup = ByteBuffer.allocate(2 * Integer.BYTES + parameters.length);
        startup.putInt(startup.capacity()).putInt(POSTGRESQL_PROTOCOL).put(parameters);
        return List.of(
                CheckStep.Connect.byDefault(true),
                new CheckStep.Send(null, Bytes.of(startup.array())),
                expect(text("^[^E]"), 5, "L7RSP", format(line, "%[res.payload(6,0)]"), null),
                expect(
                        digits(POSTGRESQL_AUTHENTICATION),
                        9,
                        "L7STS",
                        Expressions.literal("PostgreSQL unknown error"),
                        Expressions.literal("PostgreSQL server is ok")));
    }

    private List<CheckStep> mysql(Line line) throws InvalidLineException {
        CheckStep greeting = expect(new Expectation.MySqlPackets(1));
        if (!line.hasNext()) {
            return List.of(CheckStep.Connect.byDefault(true), greeting);
        }
        line.oneOf("parameter", List.of("user"));
        String user = line.text("a user name");
        boolean old =
                line.hasNext()
                        && line.oneOf("protocol", List.of("post-41", "pre-41")).equals("pre-41");
        // As in HAProxy, send the login without waiting for the greeting.
        return List.of(
                CheckStep.Connect.byDefault(true),
                new CheckStep.Send(null, old ? MySqlLogin.old(user) : MySqlLogin.current(user)),
                greeting,
                expect(new Expectation.MySqlPackets(2)));
    }

    private static CheckStep send(String text) {
        return new CheckStep.Send(null, bytes(text));
    }

    private static Bytes bytes(String text) {
        return Bytes.of(ByteStrings.of(text));
    }

    private LogFormat format(Line line, String text) {
        return load.expressions().builtIn(text, line.keyword());
    }

    private static Expectation text(String pattern) {
        return new Expectation.TextPattern(Regexes.compile(pattern, false));
    }

    private static Expectation digits(String pattern) {
        return new Expectation.BinaryPattern(Regexes.compile(pattern, false));
    }

    private static CheckStep expect(Expectation expectation) {
        return expect(expectation, 0, null, null, null);
    }

    private static CheckStep expect(
            Expectation expectation,
            int minBytes,
            @Nullable String errorStatus,
            @Nullable LogFormat onError,
            @Nullable LogFormat onSuccess) {
        return new CheckStep.Expect(
                null,
                false,
                expectation,
                minBytes,
                null,
                errorStatus,
                null,
                onSuccess,
                onError,
                null);
    }
}

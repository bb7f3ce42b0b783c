package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.model.Server.Protocol;
import io.aplomb.base.Bytes;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One {@code http-check} or {@code tcp-check} rule, in order. */
public sealed interface CheckStep {

    /** Text shown when the step fails, null for none. */
    @Nullable String comment();

    /**
     * Opens a (further) connection.
     *
     * @param port 0 for the check's own
     * @param computedPort gives the port, null for a fixed one
     * @param defaults whether what the server's line says of checks holds where the rule is silent
     * @param protocol null for the one TLS agrees on, or HTTP/1
     * @param linger whether it is closed in order instead of reset
     * @param viaSocks4 whether it goes through the server's {@code socks4}
     */
    record Connect(
            @Nullable String comment,
            @Nullable EndpointSpec address,
            int port,
            boolean tls,
            @Nullable String sni,
            List<String> alpn,
            boolean sendProxy,
            @Nullable SampleExpression computedPort,
            boolean defaults,
            @Nullable Protocol protocol,
            boolean linger,
            boolean viaSocks4)
            implements CheckStep {
        /** To the server as its line says. */
        public static Connect byDefault(boolean linger) {
            return new Connect(
                    null, null, 0, false, null, List.of(), false, null, true, null, linger, false);
        }

        public Connect {
            alpn = List.copyOf(alpn);
        }
    }

    /** The comment of the next step, or of the next run of expectations. */
    record Comment(String comment) implements CheckStep {}

    /** Sends an HTTP request. */
    record HttpSend(
            @Nullable String comment,
            String method,
            LogFormat uri,
            String version,
            List<Field> fields,
            @Nullable LogFormat body)
            implements CheckStep {
        public HttpSend {
            fields = List.copyOf(fields);
        }
    }

    /** A request header of a check. */
    record Field(String name, LogFormat value) {}

    /** Sends bytes as they are. */
    record Send(@Nullable String comment, Bytes data) implements CheckStep {}

    /** Sends a computed text, or computed hexadecimal digits when {@code binary}. */
    record SendFormat(@Nullable String comment, LogFormat data, boolean binary)
            implements CheckStep {}

    /**
     * Reads until the expectation is met or cannot be any more.
     *
     * @param minBytes nothing is decided before that many, 0 for none
     */
    record Expect(
            @Nullable String comment,
            boolean negated,
            Expectation expectation,
            int minBytes,
            @Nullable String okStatus,
            @Nullable String errorStatus,
            @Nullable String timeoutStatus,
            @Nullable LogFormat onSuccess,
            @Nullable LogFormat onError,
            @Nullable SampleExpression statusCode)
            implements CheckStep {}

    /** Sets a variable of the check or, with neither expression nor format, unsets it. */
    record SetVariable(
            @Nullable String comment,
            VariableTarget target,
            @Nullable SampleExpression value,
            @Nullable LogFormat format)
            implements CheckStep {}

    /** What an answer is compared with. */
    sealed interface Expectation {
        /** Status codes, given as ranges with both ends included. */
        record Status(List<Range> ranges) implements Expectation {
            public Status {
                ranges = List.copyOf(ranges);
            }
        }

        record Range(int first, int last) {}

        record StatusPattern(Pattern pattern) implements Expectation {}

        /** In the body for HTTP, in the stream for TCP. */
        record Text(Bytes text) implements Expectation {}

        record TextPattern(Pattern pattern) implements Expectation {}

        record TextFormat(LogFormat text) implements Expectation {}

        /** Raw bytes, found anywhere. */
        record Octets(Bytes octets) implements Expectation {}

        /** Computed hexadecimal digits. */
        record OctetsFormat(LogFormat digits) implements Expectation {}

        /** The answer of an LDAP server to a bind that succeeded. */
        record LdapBound() implements Expectation {}

        /** The hello of a stream processing agent that speaks our version. */
        record AgentHello() implements Expectation {}

        /** A pattern over the hexadecimal form of what came. */
        record OctetsPattern(Pattern pattern) implements Expectation {}

        /**
         * Whole packets of a MySQL server, the last of which is no error.
         *
         * @param count from the greeting on
         */
        record MySqlPackets(int count) implements Expectation {}

        /** {@code hdr}/{@code fhdr}: a header whose name and, when given, value match. */
        record Header(StringMatch name, @Nullable StringMatch value, boolean full)
                implements Expectation {}
    }

    /** {@code -m METHOD} with its operand. */
    record StringMatch(Method method, LogFormat text, @Nullable Pattern pattern) {
        /** How names or values are compared. */
        public enum Method {
            STR,
            BEG,
            END,
            SUB,
            REG
        }
    }
}

package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.facts.VariableTarget;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.model.Server.Protocol;
import io.aplomb.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One {@code http-check} or {@code tcp-check} rule. */
public sealed interface CheckStep {

    /** Returns the text shown if the step fails, or null. */
    @Nullable String comment();

    /**
     * Opens a connection.
     *
     * @param port 0 for the check's port
     * @param computedPort an expression for the port, or null if it is fixed
     * @param defaults whether the server line's check settings apply where the rule specifies none
     * @param protocol null for the protocol negotiated by TLS, or else HTTP/1
     * @param linger whether the connection is closed cleanly rather than reset
     * @param viaSocks4 whether to connect through the server's {@code socks4} proxy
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
        /** Returns a step that connects with the settings of the server line. */
        public static Connect byDefault(boolean linger) {
            return new Connect(
                    null, null, 0, false, null, List.of(), false, null, true, null, linger, false);
        }

        public Connect {
            alpn = List.copyOf(alpn);
        }
    }

    /** The comment for the next step, or for the next sequence of expectations. */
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

    /** Sends literal bytes. */
    record Send(@Nullable String comment, Bytes data) implements CheckStep {}

    /** Sends a rendered format, which is decoded from hexadecimal if {@code binary} is set. */
    record SendFormat(@Nullable String comment, LogFormat data, boolean binary)
            implements CheckStep {}

    /**
     * Reads until the expectation is met or can no longer be met.
     *
     * @param minBytes the number of bytes to receive before evaluating, 0 for no minimum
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

    /** Sets a check variable, or unsets it if both the expression and the format are null. */
    record SetVariable(
            @Nullable String comment,
            VariableTarget target,
            @Nullable SampleExpression value,
            @Nullable LogFormat format)
            implements CheckStep {}

    /** Test applied to the server's response. */
    sealed interface Expectation {
        /** Status codes as inclusive ranges. */
        record Status(List<Range> ranges) implements Expectation {
            public Status {
                ranges = List.copyOf(ranges);
            }
        }

        record Range(int first, int last) {}

        record StatusPattern(CompiledRegex pattern) implements Expectation {}

        /** Text in the HTTP body or the TCP stream. */
        record Text(Bytes text) implements Expectation {}

        record TextPattern(CompiledRegex pattern) implements Expectation {}

        record TextFormat(LogFormat text) implements Expectation {}

        /** Raw bytes at any position. */
        record Binary(Bytes bytes) implements Expectation {}

        /** Bytes given by a format that renders hexadecimal digits. */
        record BinaryFormat(LogFormat digits) implements Expectation {}

        /** An LDAP response to a successful bind. */
        record LdapBound() implements Expectation {}

        /** The hello of an SPOE agent that supports the proxy's protocol version. */
        record AgentHello() implements Expectation {}

        /** A pattern matched against the response in hexadecimal. */
        record BinaryPattern(CompiledRegex pattern) implements Expectation {}

        /**
         * Complete MySQL packets, of which the last is not an error.
         *
         * @param count the number of packets, including the greeting
         */
        record MySqlPackets(int count) implements Expectation {}

        /** {@code hdr} or {@code fhdr}: a header whose name and, if specified, value match. */
        record Header(StringMatch name, @Nullable StringMatch value, boolean full)
                implements Expectation {}
    }

    /** {@code -m METHOD} with its operand. */
    record StringMatch(Method method, LogFormat text, @Nullable CompiledRegex pattern) {
        /** Method of comparing names or values. */
        public enum Method {
            STR,
            BEG,
            END,
            SUB,
            REG
        }
    }
}

package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.GlobalSettings;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.http.Authority;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Compliance;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import io.aplomb.http.Upgrades;
import io.aplomb.http.Violation;
import java.util.Locale;

/** What a proxy changes in the heads that pass it: RFC 9110 section 7.6.1, RFC 9112 section 9. */
final class MessageHeads {

    private MessageHeads() {}

    /** How strictly the bodies of requests are read. */
    static Compliance compliance(Stream stream) {
        return stream.frontendConfig().http().acceptInvalidRequest()
                ? Compliance.RELAXED
                : Compliance.STRICT;
    }

    /** The status by which a well-formed request is refused before any rule, 0 for none. */
    static int refusal(HttpHead request, Stream stream) {
        if (request.majorVersion() == 1 && Upgrades.lacksKey(request)) {
            return 400;
        }
        return request.minorVersion() == 0
                        && request.contentLength() > 0
                        && forbidsBody(request, stream)
                ? 413
                : 0;
    }

    /** The status by which a malformed request is refused. */
    static int refusal(Violation violation, Stream stream) {
        return violation == Violation.TRANSFER_ENCODING_IN_HTTP_1_0
                        && forbidsBody(stream.requestBuffer(), stream)
                ? 413
                : violation.status();
    }

    /** Whether a server of HTTP/1.0 may take its body for the next request. */
    private static boolean forbidsBody(HttpHead request, Stream stream) {
        return switch (request.methodToken()) {
            case GET, HEAD, DELETE -> !allowances(stream).payloadWithAnyMethod();
            default -> false;
        };
    }

    private static GlobalSettings.Http1 allowances(Stream stream) {
        return stream.proxies().config().global().tuning().http1();
    }

    /** Whether a rule has added {@code Connection: close}. */
    static boolean isClosedByRule(HttpHead head, Stream stream) {
        return stream.ruleState().hasActed()
                && (head.dialect() == Dialect.HAPROXY || !head.hasCloseOption())
                && ListValue.has(head, FieldName.CONNECTION, "close");
    }

    /**
     * The request as the server gets it.
     *
     * @param keep whether the server is told that its connection stays open
     */
    static void forServer(HttpHead head, boolean keep) {
        // A rule may have taken the field away.
        boolean upgrade = head.isUpgrade() && Upgrades.withholdH2c(head);
        boolean ends = head.dialect() == Dialect.RFC;
        String option = upgrade && ends ? head.firstValue(FieldName.CONNECTION) : "";
        HopFields.sent(head);
        if (upgrade) {
            if (ends) {
                head.add(FieldName.CONNECTION, option.contains("upgrade") ? "upgrade" : "Upgrade");
            }
            return;
        }
        if (ends || head.isUpgrade()) {
            head.dropUpgrade();
        }
        if (keep == (head.minorVersion() == 0)) {
            head.add(FieldName.CONNECTION, keep ? "keep-alive" : "close");
        }
        HopFields.declareChunks(head);
    }

    /** Sends a request's head that has the server's form already. */
    static void send(HttpHead head, Stream stream, ServerConnection connection) {
        String nameHeader = stream.backendConfig().http().serverNameHeader();
        ServerRuntime chosen = stream.serverRuntime();
        if (nameHeader != null && chosen != null) {
            // Each time anew: a retry may go to another server.
            head.set(ConfiguredNames.field(nameHeader), chosen.config().name());
            if (head.majorVersion() == 2) {
                Authority.followHost(head);
            }
        }
        if (head.majorVersion() == 2 && !connection.isStream()) {
            translate(head, stream);
        }
        if (stream.backendConfig().http().adjustsCaseForServer()) {
            head.respell(allowances(stream).fieldCase());
        }
        connection.begin(head, stream);
    }

    /** From a client of HTTP/2 to a server of HTTP/1.1. */
    private static void translate(HttpHead head, Stream stream) {
        if (!stream.ruleState().isUriSet()) {
            // HTTP/2 has no other form than the absolute one, which few servers expect.
            head.useOriginForm();
        }
        if (Upgrades.lacksKey(head)) {
            head.add(
                    Upgrades.WEBSOCKET_KEY,
                    Upgrades.keyOf(stream.world().nextRandom(), stream.world().nextRandom()));
        }
    }

    /** {@code option h1-case-adjust-bogus-client}. */
    static void spellForClient(HttpHead head, Stream stream) {
        if (stream.frontendConfig().http().adjustsCaseForClient()) {
            head.respell(allowances(stream).fieldCase());
        }
    }

    /**
     * Makes the framing fields of a response true after rules have changed them, its status or the
     * request's method.
     *
     * @param sent how the server frames the body
     * @return whether there is a body that the client does not expect
     */
    static boolean reframe(HttpHead head, BodyKind sent, Stream stream) {
        if (sent == BodyKind.TUNNEL) {
            return false;
        }
        if (Framing.ofResponse(head, stream.clientMethod()) == BodyKind.NONE
                && head.contentLength() != 0) {
            return sent != BodyKind.NONE;
        }
        Framing.restoreFields(head);
        if (sent == BodyKind.NONE && head.contentLength() != 0) {
            removeFraming(head);
            head.add(FieldName.CONTENT_LENGTH, "0");
        }
        return false;
    }

    /** RFC 9110 section 8.6 and RFC 9112 section 6.1 forbid these fields with 1xx and 204. */
    static void removeFraming(HttpHead head) {
        head.remove(FieldName.CONTENT_LENGTH);
        head.remove(FieldName.TRANSFER_ENCODING);
    }

    /**
     * The response as the client gets it.
     *
     * @param keep whether the client's connection stays open
     * @param clientMinorVersion of its request
     */
    static void forClient(HttpHead head, boolean keep, int clientMinorVersion) {
        if (head.status() == 101) {
            removeFraming(head);
            return;
        }
        if (head.status() == 204) {
            removeFraming(head);
        }
        HopFields.sent(head);
        if (!keep) {
            if (head.minorVersion() > 0) {
                head.add(FieldName.CONNECTION, "close");
            }
        } else if (clientMinorVersion == 0 || head.minorVersion() == 0) {
            head.add(FieldName.CONNECTION, "keep-alive");
        }
    }

    /** A 1xx response on its way to the client. */
    static void forInterim(HttpHead head) {
        removeFraming(head);
        HopFields.sent(head);
    }

    /** Whether a server's answer ties its connection to one client (NTLM, Negotiate). */
    static boolean bindsConnection(HttpHead response) {
        int status = response.status();
        if (status != 401 && status != 407) {
            return false;
        }
        FieldName name = status == 401 ? FieldName.WWW_AUTHENTICATE : FieldName.PROXY_AUTHENTICATE;
        return ListValue.of(response, name).stream()
                .map(challenge -> challenge.toLowerCase(Locale.ROOT))
                .anyMatch(
                        challenge -> challenge.startsWith("nego") || challenge.startsWith("ntlm"));
    }
}

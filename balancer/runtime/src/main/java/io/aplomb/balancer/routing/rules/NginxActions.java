package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.NginxGzip;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.routing.stream.NginxFields;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.NginxServices;
import io.aplomb.balancer.routing.stream.RequestRates;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.SiteState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.Check;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The processing that an nginx configuration adds to that of its rules. */
final class NginxActions {
    private static final VariableName REJECTED = variable(NginxScope.RequestLimits.REJECTED);
    private static final VariableName HOST = variable("txn.host");
    private static final FieldName SERVER = FieldName.of("Server");
    private static final FieldName LOCATION = FieldName.of("Location");

    private NginxActions() {}

    /**
     * Applies {@code limit_req}, at most once for a request. Returns whether the rules must pause.
     */
    static boolean limitRequests(Stream stream) {
        NginxRequest request = stream.nginx();
        NginxServices services = stream.environment().nginx();
        stream.variables().unset(REJECTED);
        if (request == null || services == null || !request.limitStatus().isEmpty()) {
            return false;
        }
        NginxScope.RequestLimits limits = request.scope().limits();
        List<RequestRates.Claim> claims =
                limits.all().stream()
                        .map(limit -> new RequestRates.Claim(limit, limit.key().render(stream)))
                        .filter(claim -> !claim.key().isEmpty())
                        .toList();
        if (claims.isEmpty()) {
            return false;
        }
        RequestRates.Decision decision =
                services.rates().admit(claims, TimeUnit.NANOSECONDS.toMillis(stream.monotonicNs()));
        report(decision, limits, request);
        if (decision.rejected() && !limits.dryRun()) {
            stream.variables().set(REJECTED, Value.of(true));
        } else if (decision.delayMs() > 0 && !limits.dryRun()) {
            stream.ruleState().pause(new RulePause.Time(decision.delayMs()));
            return true;
        }
        return false;
    }

    private static void report(
            RequestRates.Decision decision, NginxScope.RequestLimits limits, NginxRequest request) {
        if (!decision.rejected() && decision.delayMs() == 0) {
            request.limitStatus("PASSED");
            return;
        }
        request.limitStatus(
                (decision.rejected() ? "REJECTED" : "DELAYED")
                        + (limits.dryRun() ? "_DRY_RUN" : ""));
        String excess =
                (limits.dryRun() ? ", dry run" : "")
                        + ", excess: "
                        + NginxFields.seconds(decision.excess());
        String zone = " by zone \"" + decision.zone() + "\"";
        if (decision.rejected()) {
            request.error(limits.logLevel(), "limiting requests" + excess + zone);
        } else {
            request.error(limits.logLevel() + 1, "delaying request" + excess + "," + zone);
        }
    }

    /** Edits the head of any final response, before the http-after-response rules. */
    static void beforeResponse(HttpHead head, Stream stream, NginxRequest request) {
        NginxScope scope = request.scope();
        head.setMinorVersion(1);
        SiteState site = stream.ruleState().site();
        boolean forwarded = !request.isLocalResponse() && site != null && site.pass() != null;
        if (!head.contains(SERVER) && !(forwarded && scope.signature().passesServer())) {
            head.add(SERVER, scope.signature().server());
        }
        if (!head.contains(FieldName.DATE)) {
            head.add(
                    FieldName.DATE,
                    HttpDate.imfFixdate(TimeUnit.MICROSECONDS.toSeconds(stream.wallClockUs())));
        }
        if (request.isLocalResponse()
                && scope.redirects().absolute()
                && head.firstValue(LOCATION).startsWith("/")) {
            String path = head.firstValue(LOCATION);
            // Without space for the absolute form, the relative one might name another site.
            if (!head.set(LOCATION, origin(scope, stream) + path)) {
                head.remove(LOCATION);
            }
        }
        addCharset(head, scope.charset());
        NginxGzip gzip = scope.gzip();
        if (gzip != null && gzip.vary() && gzip.appliesTo(head)) {
            head.add(FieldName.VARY, "Accept-Encoding");
        }
        for (NginxLog.Field field : scope.logs().responseFields()) {
            String value = NginxFields.value(field, stream, request);
            stream.variables()
                    .set(variable(field.variable()), Value.of(value == null ? "" : value));
        }
    }

    private static String origin(NginxScope scope, Stream stream) {
        StreamConnection client = stream.client();
        String host =
                stream.variables().get(HOST) instanceof Value.TextValue(String name) ? name : "";
        if (scope.redirects().usesServerName()) {
            host = scope.serverName();
        } else if (host.isEmpty()) {
            String address = String.valueOf(client.socketAddress());
            host = address.contains(":") ? "[" + address + "]" : address;
        }
        boolean tls = client.tls() != null;
        int port = client.socketPort();
        boolean withPort = scope.redirects().usesPort() && port > 0 && port != (tls ? 443 : 80);
        return (tls ? "https://" : "http://") + host + (withPort ? ":" + port : "");
    }

    private static void addCharset(HttpHead head, NginxScope.@Nullable Charset charset) {
        if (charset == null
                || head.status() == 301
                || head.status() == 302
                || head.contains(FieldName.CONTENT_ENCODING)) {
            return;
        }
        String type = head.firstValue(FieldName.CONTENT_TYPE);
        if (!type.isEmpty()
                && NginxScope.isOfType(type, charset.types())
                && !type.toLowerCase(Locale.ROOT).contains("charset=")) {
            head.set(FieldName.CONTENT_TYPE, type + "; charset=" + charset.name());
        }
    }

    private static VariableName variable(String name) {
        return Check.present(ConfiguredNames.variable(name), name);
    }
}

package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.convert.PathText;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.routing.stream.SiteState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.List;

/**
 * The internal redirects of nginx.conf that follow a server's response or failure, and the start of
 * a subrequest. If the verdict is a pause, the caller leaves the backend and runs the request rules
 * again.
 */
public final class InternalRedirects {
    private static final FieldName ACCEL_REDIRECT = FieldName.of("X-Accel-Redirect");

    /** The fields that a response with X-Accel-Redirect contributes to the final one. */
    private static final List<FieldName> KEPT_FIELDS =
            List.of(
                    FieldName.CONTENT_TYPE,
                    FieldName.SET_COOKIE,
                    FieldName.of("Content-Disposition"),
                    FieldName.CACHE_CONTROL,
                    FieldName.EXPIRES);

    private InternalRedirects() {}

    /** Applies X-Accel-Redirect, {@code proxy_intercept_errors} and an error page's status. */
    public static Verdict afterResponse(Stream stream, SiteState site) {
        SiteAction.Pass pass = site.pass();
        if (pass == null) {
            return Verdict.Plain.CONTINUE;
        }
        SiteRequest request = new SiteRequest(stream, site);
        HttpHead response = stream.responseBuffer();
        int status = response.status();
        if (pass.interceptsErrors() && site.hasPage(status)) {
            if (status == 401) {
                keep(FieldName.WWW_AUTHENTICATE, response, request);
            }
            return request.fail(status);
        }
        if (pass.followsRedirect() && response.contains(ACCEL_REDIRECT)) {
            site.fields().removeIf(field -> field.getKey().equals("Content-Type"));
            KEPT_FIELDS.forEach(name -> keep(name, response, request));
            return follow(response.firstValue(ACCEL_REDIRECT), request);
        }
        if (pass.hidesRedirect()) {
            response.remove(ACCEL_REDIRECT);
        }
        int sent = site.statusOr(status);
        request.addFieldsTo(response);
        return sent == status || response.setStatus(sent, StatusText.of(sent))
                ? Verdict.Plain.CONTINUE
                : Verdict.Plain.FAILED;
    }

    private static void keep(FieldName name, HttpHead response, SiteRequest request) {
        for (int i = response.indexOf(name); i >= 0; i = response.indexOf(name, i + 1)) {
            request.addField(name.toString(), response.value(i));
        }
    }

    private static Verdict follow(String target, SiteRequest request) {
        if (target.startsWith("@")) {
            return request.redirect(target);
        }
        int query = target.indexOf('?');
        String path = PathText.decode(query < 0 ? target : target.substring(0, query));
        if (path == null || !path.startsWith("/") || ("/" + path + "/").contains("/../")) {
            return request.fail(404);
        }
        Verdict verdict = request.redirect(path, query < 0 ? "" : target.substring(query + 1));
        request.useGet();
        return verdict;
    }

    /** Returns the verdict for a failure to get a response, which is already recorded. */
    public static Verdict afterFailure(int status, Stream stream, SiteState site) {
        return new SiteRequest(stream, site).fail(status == 504 ? 504 : 502);
    }

    /** Returns whether {@link #afterFailure} applies to the status of a failure. */
    public static boolean isGatewayError(int status) {
        return status >= 502 && status <= 504;
    }

    /** Turns a copy of a request into a subrequest without a body, whose rules can then run. */
    public static Verdict startSubrequest(Stream copy, SiteState site, String uri) {
        SiteRequest request = new SiteRequest(copy, site);
        site.dropBody(request.head());
        request.set(SiteRequest.variable(SiteAction.SUBREQUEST), "1");
        return request.redirect(uri, "");
    }
}

package io.aplomb.cache.varnishd;

import io.aplomb.cache.vcl.Parameters;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.Violation;
import java.util.stream.Stream;

/**
 * The checks of a request before {@code vcl_recv}. The balancer parses requests in its relaxed
 * mode, because Varnish accepts most of what that tolerates.
 */
final class RequestChecks {
    private static final FieldName EXPECT = FieldName.of("Expect");

    /** The tolerated violations that Varnish refuses, or that a backend could read differently. */
    private static final long REFUSED =
            Stream.of(
                            Violation.AUTHORITY_USERINFO,
                            Violation.VERSION_MISSING,
                            Violation.FIELD_NAME_INVALID,
                            Violation.FIELD_VALUE_CONTROL_CHARACTER,
                            Violation.HOST_REPEATED,
                            Violation.CONTENT_LENGTH_REPEATED_IN_REQUEST,
                            Violation.CONTENT_LENGTH_WITH_TRANSFER_ENCODING)
                    .mapToLong(Violation::bit)
                    .sum();

    private RequestChecks() {}

    /** Returns the status with which to refuse a request, or 0. */
    static int refusal(HttpHead request, Parameters parameters) {
        if ((request.toleratedViolations() & REFUSED) != 0 || !parameters.admitsFields(request)) {
            return 400;
        }
        return request.contains(EXPECT)
                        && !request.firstValue(EXPECT).equalsIgnoreCase("100-continue")
                ? 417
                : 0;
    }
}

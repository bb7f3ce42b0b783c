package io.aplomb.balancer.routing.reply;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.concurrent.TimeUnit;

/** The responses to errors under nginx.conf to which no {@code error_page} applies. */
final class NginxErrors {
    private static final int BAD_REQUEST = 400;
    private static final int TIMEOUT = 408;

    /** nginx logs the status of a client that timed out, but sends nothing. */
    private static final PreparedReply TIMED_OUT = new PreparedReply(new byte[0], TIMEOUT, true);

    private NginxErrors() {}

    /** Returns the response to a valid request, on which the rules for responses run. */
    static PreparedReply of(int status, Stream stream, NginxRequest nginx, boolean mayKeep) {
        stream.metrics().status(status);
        if (status == TIMEOUT) {
            return TIMED_OUT;
        }
        byte[] page = ByteStrings.of(nginx.page(status));
        HttpHead head = stream.startLocalResponse();
        head.startResponse(1, status, StatusText.of(status));
        head.add(FieldName.CONTENT_TYPE, "text/html");
        head.add(FieldName.CONTENT_LENGTH, Integer.toString(page.length));
        return ReplyEncoder.finish(stream, page, mayKeep && status != BAD_REQUEST);
    }

    /** Returns the response to an invalid or incomplete request. */
    static PreparedReply beforeRequest(int status, Stream stream, NginxRequest nginx) {
        if (status == TIMEOUT) {
            return TIMED_OUT;
        }
        String page = nginx.page(status);
        String head =
                String.join(
                        "\r\n",
                        "HTTP/1.1 " + status + " " + StatusText.of(status),
                        "Server: " + nginx.scope().signature().server(),
                        "Date: "
                                + HttpDate.imfFixdate(
                                        TimeUnit.MICROSECONDS.toSeconds(stream.wallClockUs())),
                        "Content-Type: text/html",
                        "Content-Length: " + page.length(),
                        "Connection: close");
        return new PreparedReply(ByteStrings.of(head + "\r\n\r\n" + page), status, true);
    }
}

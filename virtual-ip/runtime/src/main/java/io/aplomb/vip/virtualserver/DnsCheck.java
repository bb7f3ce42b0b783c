package io.aplomb.vip.virtualserver;

import io.aplomb.host.probe.DnsProbe;
import io.aplomb.vip.model.Checker;
import java.io.IOException;

/**
 * {@code DNS_CHECK}: succeeds if a UDP query is answered without an error (RFC 1035 section 4.1).
 */
record DnsCheck(Checker.Dns config) implements RealServerCheck {

    @Override
    public Result run() throws IOException {
        // Empty labels in the configured name are ignored.
        String name = config.name().replaceAll("^\\.+|(?<=\\.)\\.+", "");
        DnsProbe.Reply reply =
                DnsProbe.query(
                        RealServerCheck.endpoint(config.target()),
                        name.isEmpty() ? "." : name,
                        config.type().number());
        if (reply.sizeBytes() < DnsProbe.HEADER_BYTES) {
            return Result.failed("truncated response of " + reply.sizeBytes() + " bytes");
        }
        if (!reply.matchesQuery()) {
            return Result.failed("response ID does not match the query");
        }
        if (!reply.isResponse()) {
            return Result.failed("received a query instead of a response");
        }
        int code = reply.code();
        return code == 0 ? Result.passed("answered") : Result.failed("answered with error " + code);
    }
}

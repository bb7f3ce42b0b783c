package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.upstream.dns.DnsResult.Problem;
import io.aplomb.base.net.IpAddress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import java.util.ArrayList;
import java.util.List;

/** Parser for DNS responses. */
final class DnsResponses {

    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;

    /** Combined size of the priority, weight and port of an SRV record (RFC 2782). */
    private static final int SERVICE_BYTES = 6;

    private DnsResponses() {}

    static DnsResult read(DnsResponse response, Question.Type wanted) {
        DnsResponseCode code = response.code();
        if (code.equals(DnsResponseCode.NXDOMAIN)) {
            return new DnsResult.Failure(Problem.ABSENT);
        }
        if (code.equals(DnsResponseCode.REFUSED)) {
            return new DnsResult.Failure(Problem.REFUSED);
        }
        List<RecordData> found = new ArrayList<>();
        for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
            if (response.recordAt(DnsSection.ANSWER, i) instanceof DnsRawRecord record
                    && record.type().name().equals(wanted.name())) {
                add(record.content().duplicate(), wanted, response, found);
            }
        }
        if (found.isEmpty()) {
            return new DnsResult.Failure(
                    code.equals(DnsResponseCode.NOERROR) ? Problem.EMPTY : Problem.OTHER);
        }
        return new DnsResult.Records(found);
    }

    /** Adds a record, ignoring it if it is malformed. */
    private static void add(
            ByteBuf content, Question.Type type, DnsResponse response, List<RecordData> found) {
        int length = content.readableBytes();
        boolean wellFormed =
                switch (type) {
                    case A -> length == V4_BYTES;
                    case AAAA -> length == V6_BYTES;
                    case SRV -> length > SERVICE_BYTES;
                };
        if (!wellFormed) {
            return;
        }
        if (type != Question.Type.SRV) {
            found.add(new RecordData.Address(IpAddress.ofBytes(ByteBufUtil.getBytes(content))));
            return;
        }
        content.skipBytes(Short.BYTES);
        int weight = content.readUnsignedShort();
        int port = content.readUnsignedShort();
        try {
            String target = DefaultDnsRecordDecoder.decodeName(content);
            // RFC 2782: a single dot means that the service is not offered. The name also appears
            // in logs and state files, so it must be valid.
            if (target.matches("[\\w-][\\w.-]*")) {
                found.add(
                        new RecordData.Service(
                                target.replaceFirst("\\.$", ""),
                                port,
                                weight,
                                additional(response, target)));
            }
        } catch (CorruptedFrameException unreadable) {
            // Ignore the malformed record.
        }
    }

    /**
     * Returns the target's addresses from the additional section, which RFC 2782 recommends
     * sending.
     */
    private static List<IpAddress> additional(DnsResponse response, String target) {
        List<RecordData> found = new ArrayList<>();
        for (int i = 0; i < response.count(DnsSection.ADDITIONAL); i++) {
            if (response.recordAt(DnsSection.ADDITIONAL, i) instanceof DnsRawRecord record
                    && record.name().equalsIgnoreCase(target)
                    && record.type().name().matches("A|AAAA")) {
                add(
                        record.content().duplicate(),
                        Question.Type.valueOf(record.type().name()),
                        response,
                        found);
            }
        }
        return found.stream().map(each -> ((RecordData.Address) each).address()).toList();
    }
}

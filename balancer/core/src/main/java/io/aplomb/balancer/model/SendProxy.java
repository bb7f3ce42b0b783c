package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.Set;

/**
 * The PROXY protocol header that opens a connection to a server (manual 5.2).
 *
 * @param details what version 2 tells besides addresses
 * @param fields further ones of version 2
 */
public record SendProxy(Version version, Set<Detail> details, List<Field> fields) {

    public static final SendProxy NONE = new SendProxy(Version.NONE, Set.of(), List.of());

    public SendProxy {
        details = Set.copyOf(details);
        fields = List.copyOf(fields);
    }

    /** Which header is sent. */
    public enum Version {
        NONE,
        V1,
        V2
    }

    /** What {@code proxy-v2-options} names; each {@code CERT} and {@code SSL} one needs SSL too. */
    public enum Detail {
        SSL,
        CERT_CN,
        CERT_KEY,
        CERT_SIG,
        SSL_CIPHER,
        AUTHORITY,
        CRC32C,
        UNIQUE_ID
    }

    /**
     * {@code set-proxy-v2-tlv-fmt}.
     *
     * @param type 0..255
     */
    public record Field(int type, LogFormat value) {}
}

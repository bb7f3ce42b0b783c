package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.Set;

/**
 * PROXY protocol header sent at the start of a server connection (manual 5.2).
 *
 * @param details the information that version 2 carries besides addresses
 * @param fields additional version 2 TLVs
 */
public record SendProxy(Version version, Set<Detail> details, List<Field> fields) {

    public static final SendProxy NONE = new SendProxy(Version.NONE, Set.of(), List.of());

    public SendProxy {
        details = Set.copyOf(details);
        fields = List.copyOf(fields);
    }

    /** Version of the header. */
    public enum Version {
        NONE,
        V1,
        V2
    }

    /**
     * Option of {@code proxy-v2-options}. The {@code CERT} and {@code SSL} variants also require
     * SSL.
     */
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

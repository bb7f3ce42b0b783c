package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Response head as stored in a cache (RFC 9111 section 3.1). Immutable. */
public final class StoredHead {

    /** Hop-by-hop fields, and Age, which is computed for each use. */
    private static final Set<FieldName> OMITTED_FIELDS =
            Set.of(
                    FieldName.AGE,
                    FieldName.CONNECTION,
                    FieldName.KEEP_ALIVE,
                    FieldName.PROXY_CONNECTION,
                    FieldName.PROXY_AUTHENTICATE);

    private record Field(FieldName name, String value) {}

    private final int minorVersion;
    private final int status;
    private final String reason;
    private final List<Field> fields = new ArrayList<>();
    private final long contentLength;
    private final int sizeBytes;

    /** Copies the head of a response framed by Content-Length or chunks. */
    public StoredHead(HttpHead response) {
        minorVersion = response.minorVersion();
        status = response.status();
        reason = response.reason();
        contentLength = response.contentLength();
        sizeBytes = response.encodedBytes();
        response.forEach(
                (name, value) -> {
                    if (FieldName.isValid(name)) {
                        fields.add(new Field(FieldName.of(name), value));
                    }
                });
        fields.removeIf(field -> OMITTED_FIELDS.contains(field.name()));
    }

    /** Returns the size on the wire. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /**
     * Fills a head with this response and an Age field (section 4). Returns false if it does not
     * fit.
     */
    public boolean copyTo(HttpHead head, long ageSeconds) {
        head.startResponse(minorVersion, status, "");
        boolean fits = head.setStatus(status, reason);
        for (Field field : fields) {
            fits &= head.add(field.name(), field.value());
        }
        if (!fits || !head.add(FieldName.AGE, Long.toString(ageSeconds))) {
            return false;
        }
        Framing.declare(head, contentLength);
        return true;
    }
}

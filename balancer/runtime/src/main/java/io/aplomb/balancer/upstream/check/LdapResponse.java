package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.upstream.check.Conversation.MatchResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Parser for an LDAP BindResponse, up to its result code (RFC 4511 sections 4.1.1 and 4.2.2). */
final class LdapResponse {
    private static final int SEQUENCE = 0x30;
    private static final int INTEGER = 0x02;
    private static final int BIND_RESPONSE = 0x61;
    private static final int ENUMERATED = 0x0A;

    private LdapResponse() {}

    /** Evaluates the response, or returns null if it is incomplete. */
    static @Nullable MatchResult evaluate(ByteBuffer in) {
        try {
            boolean ldap =
                    skipHeader(in, SEQUENCE)
                            && skipHeader(in, INTEGER)
                            && in.get() == 1
                            && skipHeader(in, BIND_RESPONSE)
                            && skipHeader(in, ENUMERATED);
            if (!ldap) {
                return new MatchResult(CheckStatus.L7_RESPONSE, 0, "Not LDAPv3 protocol");
            }
            int code = in.get() & 0xFF;
            return code == 0
                    ? new MatchResult(CheckStatus.L7_OK, 0, "Success")
                    : new MatchResult(
                            CheckStatus.L7_STATUS,
                            code,
                            "See RFC: http://tools.ietf.org/html/rfc4511#section-4.1.9");
        } catch (BufferUnderflowException incomplete) {
            return null;
        }
    }

    /**
     * Skips the expected tag and its short or long length (X.690 section 8.1.3). Returns false for
     * another tag.
     */
    private static boolean skipHeader(ByteBuffer in, int tag) {
        if (in.get() != tag) {
            return false;
        }
        byte length = in.get();
        if (length < 0) {
            in.get(new byte[length & 0x7F]);
        }
        return true;
    }
}

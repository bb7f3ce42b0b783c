package io.aplomb.balancer.tls;

import io.aplomb.balancer.expr.facts.CipherSuites;
import io.aplomb.balancer.expr.facts.ClientHelloFields;
import io.aplomb.base.Bytes;
import io.aplomb.base.hash.XxHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a ClientHello that select the certificate and settings (RFC 8446 section 4.1.2).
 *
 * @param serverName the SNI name as sent (RFC 6066 section 3), or null
 * @param protocols the ALPN protocols (RFC 7301)
 * @param resumesById whether it has a session id and no ticket, which would take precedence (RFC
 *     5077 section 3.4)
 */
record ClientHello(
        @Nullable String serverName,
        List<String> protocols,
        boolean resumesById,
        ClientHelloFields offer) {

    private static final int RANDOM_BYTES = 32;
    private static final int SERVER_NAME = 0;
    private static final int GROUPS = 10;
    private static final int POINT_FORMATS = 11;
    private static final int SIGNATURES = 13;
    private static final int ALPN = 16;
    private static final int TICKET = 35;
    private static final int VERSIONS = 43;
    private static final int TLS_1_0 = 0x0301;

    /** The low byte of the ECDSA signature schemes. */
    private static final int ECDSA = 3;

    /** Placeholder for an unparsable message; the TLS engine reports the actual error. */
    static final ClientHello UNREADABLE = of(0, false, Unpooled.EMPTY_BUFFER, Map.of());

    /** Parses the message body after its type and length. Never throws, whatever the input. */
    static ClientHello read(ByteBuf message) {
        try {
            ByteBuf in = message.slice();
            int version = in.readUnsignedShort();
            in.skipBytes(RANDOM_BYTES);
            boolean hasId = in.readSlice(in.readUnsignedByte()).isReadable();
            ByteBuf ciphers = vector16(in);
            in.skipBytes(in.readUnsignedByte()); // compression methods
            ByteBuf rest = in.isReadable() ? vector16(in) : in;
            Map<Integer, ByteBuf> extensions = new LinkedHashMap<>();
            while (rest.isReadable()) {
                extensions.put(rest.readUnsignedShort(), vector16(rest));
            }
            return of(version, hasId, ciphers, extensions);
        } catch (IndexOutOfBoundsException truncated) {
            return UNREADABLE;
        }
    }

    private static ClientHello of(
            int version, boolean hasId, ByteBuf ciphers, Map<Integer, ByteBuf> extensions) {
        ByteBuf names = vector16(extensions.get(SERVER_NAME));
        String name = names.isReadable() && names.readByte() == 0 ? text(vector16(names)) : null;
        List<String> protocols = new ArrayList<>();
        ByteBuf offered = vector16(extensions.get(ALPN));
        while (offered.isReadable()) {
            protocols.add(text(vector8(offered)));
        }
        ByteBuffer types = ByteBuffer.allocate(Short.BYTES * extensions.size());
        extensions.keySet().forEach(type -> types.putShort(type.shortValue()));
        return new ClientHello(
                name,
                protocols,
                hasId && !extensions.getOrDefault(TICKET, Unpooled.EMPTY_BUFFER).isReadable(),
                new ClientHelloFields(
                        version,
                        XxHash.hash64(ByteBufUtil.getBytes(ciphers), 0),
                        copy(ciphers),
                        Bytes.of(types.array()),
                        copy(vector16(extensions.get(GROUPS))),
                        copy(vector8(extensions.get(POINT_FORMATS))),
                        copy(vector8(extensions.get(VERSIONS))),
                        copy(vector16(extensions.get(SIGNATURES)))));
    }

    /** Returns the server name in lower case, or an empty string. */
    String host() {
        return serverName == null ? "" : serverName.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the highest enabled version that the client supports, or else the version of its
     * hello.
     */
    String version(List<String> ours) {
        for (String name : ours.reversed()) {
            int code = TLS_1_0 + TlsParameters.VERSIONS.indexOf(name);
            if (offer.versions().length() == 0
                    ? code <= offer.version()
                    : ClientHelloFields.codes(offer.versions()).anyMatch(each -> each == code)) {
                return name;
            }
        }
        return this == UNREADABLE
                ? ours.getLast()
                : TlsParameters.VERSIONS.get(
                        Math.clamp(
                                offer.version() - TLS_1_0, 0, TlsParameters.VERSIONS.size() - 1));
    }

    /**
     * Returns whether the client can use an ECDSA certificate. Before TLS 1.3, this also requires
     * an ECDSA cipher suite.
     */
    boolean supportsEcdsa(List<String> ourVersions) {
        return ClientHelloFields.codes(offer.signatures())
                        .anyMatch(scheme -> (scheme & 0xFF) == ECDSA)
                && (version(ourVersions).equals("TLSv1.3")
                        || ClientHelloFields.codes(offer.ciphers())
                                .anyMatch(suite -> CipherSuites.name(suite).contains("ECDSA")));
    }

    private static ByteBuf vector8(@Nullable ByteBuf in) {
        return in == null ? Unpooled.EMPTY_BUFFER : in.readSlice(in.readUnsignedByte());
    }

    private static ByteBuf vector16(@Nullable ByteBuf in) {
        return in == null ? Unpooled.EMPTY_BUFFER : in.readSlice(in.readUnsignedShort());
    }

    private static Bytes copy(ByteBuf in) {
        return Bytes.of(ByteBufUtil.getBytes(in));
    }

    private static String text(ByteBuf in) {
        return in.toString(StandardCharsets.ISO_8859_1);
    }
}

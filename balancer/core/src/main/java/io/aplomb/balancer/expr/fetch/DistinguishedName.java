package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.value.ByteStrings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1BMPString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1SequenceParser;
import org.bouncycastle.asn1.ASN1StreamParser;
import org.bouncycastle.asn1.BERTags;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.jspecify.annotations.Nullable;

/**
 * X.501 name parsed from DER and printed as OpenSSL does: {@code /C=FR/O=Acme/CN=www} (RFC 5280
 * section 4.1.2.4). Values are byte strings. Immutable.
 */
public final class DistinguishedName {

    private static final Map<String, String> SHORT_NAMES =
            Map.ofEntries(
                    Map.entry("2.5.4.3", "CN"),
                    Map.entry("2.5.4.4", "SN"),
                    Map.entry("2.5.4.5", "serialNumber"),
                    Map.entry("2.5.4.6", "C"),
                    Map.entry("2.5.4.7", "L"),
                    Map.entry("2.5.4.8", "ST"),
                    Map.entry("2.5.4.9", "street"),
                    Map.entry("2.5.4.10", "O"),
                    Map.entry("2.5.4.11", "OU"),
                    Map.entry("2.5.4.12", "title"),
                    Map.entry("2.5.4.13", "description"),
                    Map.entry("2.5.4.17", "postalCode"),
                    Map.entry("2.5.4.41", "name"),
                    Map.entry("2.5.4.42", "GN"),
                    Map.entry("2.5.4.43", "initials"),
                    Map.entry("2.5.4.46", "dnQualifier"),
                    Map.entry("2.5.4.65", "pseudonym"),
                    Map.entry("1.2.840.113549.1.9.1", "emailAddress"),
                    Map.entry("0.9.2342.19200300.100.1.1", "UID"),
                    Map.entry("0.9.2342.19200300.100.1.25", "DC"));

    private record Entry(String name, String value) {}

    private final List<Entry> entries;

    private DistinguishedName(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Parses the DER encoding of an {@code X500Principal}, stopping at the first malformed entry.
     */
    public static DistinguishedName of(byte[] der) {
        List<Entry> entries = new ArrayList<>();
        try {
            var name = (ASN1SequenceParser) new ASN1StreamParser(der).readObject();
            for (ASN1Encodable set = name.readObject(); set != null; set = name.readObject()) {
                for (AttributeTypeAndValue pair :
                        RDN.getInstance(set.toASN1Primitive()).getTypesAndValues()) {
                    String id = pair.getType().getId();
                    entries.add(new Entry(SHORT_NAMES.getOrDefault(id, id), text(pair.getValue())));
                }
            }
        } catch (IOException | IllegalArgumentException | IllegalStateException malformed) {
            // Keep the entries that precede the malformed one.
        }
        return new DistinguishedName(entries);
    }

    /** Returns all entries in the form {@code /C=FR/CN=www}. */
    public String oneLine() {
        StringBuilder out = new StringBuilder();
        entries.forEach(
                entry -> out.append('/').append(entry.name).append('=').append(entry.value));
        return out.toString();
    }

    /**
     * Returns the RFC 2253 form: last entry first, comma-separated, with special characters
     * escaped.
     */
    String rfc2253() {
        StringBuilder out = new StringBuilder();
        for (Entry entry : entries.reversed()) {
            out.append(out.isEmpty() ? "" : ",").append(entry.name).append('=');
            appendEscaped(entry.value, out);
        }
        return out.toString();
    }

    private static void appendEscaped(String value, StringBuilder out) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean edge = (i == 0 || i == value.length() - 1) && c == ' ';
            if (edge || (i == 0 && c == '#') || ",+\"\\<>;".indexOf(c) >= 0) {
                out.append('\\');
            }
            if (c < ' ' || c > '~') {
                out.append("\\%02X".formatted((int) c));
            } else {
                out.append(c);
            }
        }
    }

    /**
     * Returns the value of an entry by short name and occurrence, where 1 is the first and -1 the
     * last.
     */
    @Nullable String entry(String name, int occurrence) {
        List<String> values =
                entries.stream()
                        .filter(entry -> entry.name.equalsIgnoreCase(name))
                        .map(Entry::value)
                        .toList();
        int index = occurrence < 0 ? values.size() + occurrence : occurrence - 1;
        return index >= 0 && index < values.size() ? values.get(index) : null;
    }

    /** Returns a BMPString as UTF-8, and the content octets of any other value unchanged. */
    private static String text(ASN1Encodable value) throws IOException {
        if (value instanceof ASN1BMPString unicode) {
            return ByteStrings.encodeUtf8(unicode.getString());
        }
        // Only an OCTET STRING exposes its content octets without decoding them.
        byte[] encoded = value.toASN1Primitive().getEncoded();
        encoded[0] = BERTags.OCTET_STRING;
        return ByteStrings.text(ASN1OctetString.getInstance(encoded).getOctets());
    }
}

package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Handlers for {@code use_vmac [NAME] [MAC]} and {@code vmac_xmit_base}. */
final class VirtualMacReader {

    /** The kernel's limit on interface name length. */
    private static final int MAX_NAME_CHARS = 15;

    /** Five or six bytes; with five, the VRID supplies the last. */
    private static final Pattern MAC =
            Pattern.compile("[0-9A-Fa-f]{1,2}([:-][0-9A-Fa-f]{1,2}){4,5}");

    void register(Registry<InstanceDraft> registry) {
        registry.on("use_vmac", VirtualMacReader::read);
        registry.on("vmac_xmit_base", (line, draft) -> draft.xmitBaseWord = line.keyword());
    }

    private static void read(Line line, InstanceDraft draft) throws InvalidLineException {
        draft.vmacWord = line.keyword();
        while (line.hasNext()) {
            ConfigToken word = line.take("a name or a MAC address");
            if (MAC.matcher(word.text()).matches()) {
                draft.vmacAddress = parseMac(line, word);
            } else if (draft.vmacName == null) {
                draft.vmacName = name(line, word);
            } else {
                throw line.invalid(
                        word,
                        "'%s' is not a MAC address".formatted(word.text()),
                        "write use_vmac [NAME] [XX:XX:XX:XX:XX[:XX]]");
            }
        }
    }

    private static String name(Line line, ConfigToken word) throws InvalidLineException {
        String text = word.text();
        boolean valid =
                !text.isEmpty()
                        && text.length() <= MAX_NAME_CHARS
                        && text.chars().noneMatch(c -> c == '/' || c <= ' ' || c == ':');
        if (!valid) {
            throw line.invalid(
                    word,
                    "'%s' cannot name an interface".formatted(text),
                    "at most %d characters, no slash, colon or blank".formatted(MAX_NAME_CHARS));
        }
        return text;
    }

    private static Bytes parseMac(Line line, ConfigToken word) throws InvalidLineException {
        String[] parts = word.text().split("[:-]");
        byte[] bytes = new byte[parts.length];
        for (int i = 0; i < parts.length; i++) {
            bytes[i] = (byte) HexFormat.fromHexDigits(parts[i]);
        }
        if ((bytes[0] & 1) != 0) {
            throw line.invalid(word, "'%s' is a multicast address".formatted(word.text()));
        }
        return Bytes.of(bytes);
    }
}

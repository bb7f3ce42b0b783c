package io.aplomb.cluster.fence;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parser for the host lists that users configure and agents print. Names are compared
 * case-insensitively, as in Pacemaker.
 */
final class HostNames {

    private HostNames() {}

    /**
     * Parses {@code pcmk_host_list} or the output of an agent's {@code list} action ({@code
     * PORT,ALIAS} per line). Tokens are separated by whitespace, commas and semicolons, and end at
     * the first character that is invalid in a name. The plug states "on" and "off" are skipped.
     */
    static List<String> list(String text) {
        List<String> names = new ArrayList<>();
        for (String token : text.split("[\\s,;]+")) {
            int end = 0;
            while (end < token.length() && isNameChar(token.charAt(end))) {
                end++;
            }
            String name = token.substring(0, end);
            if (!name.isEmpty() && !name.equals("on") && !name.equals("off")) {
                names.add(name);
            }
        }
        return names;
    }

    private static boolean isNameChar(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '_'
                || c == '-'
                || c == '.';
    }

    /**
     * Parses {@code pcmk_host_map} or a per-host {@code pcmk_delay_base}: {@code
     * node1:1;node2:2,3}. A backslash escapes the next character.
     */
    static Map<String, String> map(String text) {
        Map<String, String> map = new LinkedHashMap<>();
        StringBuilder token = new StringBuilder();
        String name = null;
        boolean escaped = false;
        for (char c : (text + ';').toCharArray()) {
            if (escaped) {
                token.append(c);
                escaped = false;
            } else if (c == '\\') {
                escaped = true;
            } else if ((c == ':' || c == '=') && name == null) {
                name = token.toString();
                token.setLength(0);
            } else if (c == ';' || Character.isWhitespace(c)) {
                if (name != null && !name.isEmpty() && !token.isEmpty()) {
                    map.put(name, token.toString());
                }
                name = null;
                token.setLength(0);
            } else {
                token.append(c);
            }
        }
        return map;
    }

    static boolean contains(List<String> names, String wanted) {
        return names.stream().anyMatch(wanted::equalsIgnoreCase);
    }
}

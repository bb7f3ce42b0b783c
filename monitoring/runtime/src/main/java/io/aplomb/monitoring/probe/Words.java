package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.Probe.WordsException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parser for a monitor's arguments: options in the forms {@code -p 80}, {@code -p80}, {@code --port=80} and {@code -port 80}, and positional arguments. */
final class Words {

    private static final int LARGEST_PORT = 65_535;

    private final Map<String, List<String>> options = new LinkedHashMap<>();
    private final List<String> others = new ArrayList<>();

    private Words() {}

    /** Parses the arguments. @param valued options that take a value @param flags options that take none */
    static Words of(List<String> words, Set<String> valued, Set<String> flags)
            throws WordsException {
        Words read = new Words();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (!word.startsWith("-") || word.length() == 1) {
                read.others.add(word);
                continue;
            }
            String name = word.replaceFirst("--?", "");
            int equals = name.indexOf('=');
            String first = name.substring(0, 1);
            if (flags.contains(name)) {
                read.add(name, "");
            } else if (equals > 0 && valued.contains(name.substring(0, equals))) {
                read.add(name.substring(0, equals), name.substring(equals + 1));
            } else if (valued.contains(name) && i + 1 < words.size()) {
                read.add(name, words.get(++i));
            } else if (name.length() > 1 && valued.contains(first) && !word.startsWith("--")) {
                read.add(first, name.substring(1));
            } else if (valued.contains(name)) {
                throw new WordsException(word + " needs a value");
            } else {
                throw new WordsException(
                        "unknown option %s; valid options are %s"
                                .formatted(word, known(valued, flags)));
            }
        }
        return read;
    }

    private static String known(Set<String> valued, Set<String> flags) {
        List<String> names = new ArrayList<>(valued);
        names.addAll(flags);
        return String.join(
                " ",
                names.stream()
                        .sorted()
                        .map(name -> (name.length() == 1 ? "-" : "--") + name)
                        .toList());
    }

    private void add(String name, String value) {
        options.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    /** Returns the positional arguments. */
    List<String> others() {
        return others;
    }

    boolean has(String name) {
        return options.containsKey(name);
    }

    List<String> all(String name) {
        return options.getOrDefault(name, List.of());
    }

    Optional<String> text(String name) {
        return all(name).stream().reduce((_, last) -> last);
    }

    int number(String name, int absent) throws WordsException {
        String text = text(name).orElse("");
        if (text.isEmpty()) {
            return absent;
        }
        if (!text.matches("\\d{1,9}")) {
            throw new WordsException("-%s: '%s' is not a number".formatted(name, text));
        }
        return Integer.parseInt(text);
    }

    int port(String name, int absent) throws WordsException {
        int port = number(name, absent);
        if (port < 1 || port > LARGEST_PORT) {
            throw new WordsException("%d is not a valid port".formatted(port));
        }
        return port;
    }

    /** Returns an option given in seconds, converted to milliseconds. */
    int timeoutMs(String name, int absentS) throws WordsException {
        return Math.clamp(number(name, absentS), 1, 86_400) * 1000;
    }
}

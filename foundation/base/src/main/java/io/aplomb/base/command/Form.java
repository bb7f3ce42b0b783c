package io.aplomb.base.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One synopsis of a command. {@link CommandTable} describes the notation.
 *
 * @param words the words after the command's name
 * @param variant the case to which the form is limited, or an empty string
 */
record Form(List<String> words, String variant) {
    static final String SUBCOMMAND = "COMMAND";
    static final String SETTINGS = "[OPTION...]";
    static final String ASSIGNMENTS = "OPTION=VALUE...";

    boolean takesOperands(int count) {
        return count >= requiredOperands() && !isExceededBy(count);
    }

    boolean isExceededBy(int count) {
        List<String> operands = operands();
        return count > operands.size()
                && operands.stream().noneMatch(word -> word.matches(".*[^,]\\.\\.\\.]?"));
    }

    private long requiredOperands() {
        return operands().stream().filter(word -> !word.startsWith("[")).count();
    }

    private List<String> operands() {
        Stream<String> first =
                words.stream().takeWhile(word -> !isOption(word) && !word.equals("--"));
        Stream<String> last = words.stream().dropWhile(word -> !word.equals("--")).skip(1);
        return Stream.concat(first, last).filter(word -> !word.equals(SETTINGS)).toList();
    }

    /** Returns the label of each option's value, by the name of the option. */
    Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (!isOption(word)) {
                continue;
            }
            String name = word.replaceAll("^\\[|(\\[=N])?]*$", "");
            String next = i + 1 < words.size() ? words.get(i + 1) : "|";
            boolean valued =
                    !word.endsWith("]")
                            && !isOption(next)
                            && !next.equals("|")
                            && !next.equals(SETTINGS);
            labels.putIfAbsent(
                    name,
                    word.contains(Option.AFTER_EQUALS)
                            ? Option.AFTER_EQUALS
                            : valued ? balanced(next) : "");
        }
        return labels;
    }

    private static boolean isOption(String word) {
        return word.matches("\\[?--?[a-z].*");
    }

    /** Removes the closing brackets that belong to the option or to a group of options. */
    private static String balanced(String label) {
        int unmatched = label.replace("[", "").length() - label.replace("]", "").length();
        return label.substring(0, label.length() - unmatched);
    }
}

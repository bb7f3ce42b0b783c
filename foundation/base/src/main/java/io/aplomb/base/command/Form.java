package io.aplomb.base.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One synopsis of a command. {@link CommandTable} describes the notation.
 *
 * @param tokens the tokens after the command's name
 * @param variant the case to which the form is limited, or an empty string
 */
record Form(List<String> tokens, String variant) {
    static final String SUBCOMMAND = "COMMAND";
    static final String SETTINGS = "[OPTION...]";
    static final String ASSIGNMENTS = "OPTION=VALUE...";

    boolean takesOperands(int count) {
        return count >= requiredOperands() && !isExceededBy(count);
    }

    boolean isExceededBy(int count) {
        List<String> operands = operands();
        return count > operands.size()
                && operands.stream().noneMatch(token -> token.matches(".*[^,]\\.\\.\\.]?"));
    }

    private long requiredOperands() {
        return operands().stream().filter(token -> !token.startsWith("[")).count();
    }

    private List<String> operands() {
        Stream<String> first =
                tokens.stream().takeWhile(token -> !isOption(token) && !token.equals("--"));
        Stream<String> last = tokens.stream().dropWhile(token -> !token.equals("--")).skip(1);
        return Stream.concat(first, last).filter(token -> !token.equals(SETTINGS)).toList();
    }

    /** Returns the label of each option's value, by the name of the option. */
    Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (!isOption(token)) {
                continue;
            }
            String name = token.replaceAll("^\\[|(\\[=N])?]*$", "");
            String next = i + 1 < tokens.size() ? tokens.get(i + 1) : "|";
            boolean valued =
                    !token.endsWith("]")
                            && !isOption(next)
                            && !next.equals("|")
                            && !next.equals(SETTINGS);
            labels.putIfAbsent(
                    name,
                    token.contains(Option.AFTER_EQUALS)
                            ? Option.AFTER_EQUALS
                            : valued ? balanced(next) : "");
        }
        return labels;
    }

    private static boolean isOption(String token) {
        return token.matches("\\[?--?[a-z].*");
    }

    /** Removes the closing brackets that belong to the option or to a group of options. */
    private static String balanced(String label) {
        int unmatched = label.replace("[", "").length() - label.replace("]", "").length();
        return label.substring(0, label.length() - unmatched);
    }
}

package io.aplomb.balancer.admin;

import static io.aplomb.balancer.admin.CommandSyntax.word;

import io.aplomb.base.Suggestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Responses to {@code help} and to unknown commands. */
final class Help {
    private Help() {}

    static String about(List<String> words, CommandSession session) {
        return "The following commands are valid at this level:\n"
                + list(nearest(words, offered(session)));
    }

    static String unknown(List<String> words, CommandSession session) {
        List<Command> all = offered(session);
        List<Command> near = nearest(words, all);
        return (near.equals(all)
                        ? "Unknown command. Please enter one of the following commands only:\n"
                        : "Unknown command, but maybe one of the following ones is a better match:\n")
                + list(near);
    }

    private static List<Command> offered(CommandSession session) {
        return Stream.of(Command.values())
                .filter(each -> !each.isForExperts() || session.isIn(Command.EXPERT_MODE))
                .toList();
    }

    /** Narrows the commands to those that match the line, token by token and tolerating typos. Stops at the first token that matches none. */
    private static List<Command> nearest(List<String> line, List<Command> all) {
        List<Command> left = all;
        for (int i = 0; i < line.size(); i++) {
            int at = i;
            Map<String, List<Command>> byWord =
                    left.stream().collect(Collectors.groupingBy(each -> word(each.words(), at)));
            Optional<List<Command>> meant =
                    Suggestions.nearest(line.get(i), byWord.keySet()).map(byWord::get);
            if (meant.isEmpty()) {
                break;
            }
            left = meant.get();
        }
        return left;
    }

    private static String list(List<Command> wanted) {
        return Stream.of(Command.values())
                .filter(each -> each.isAlwaysShown() || wanted.contains(each))
                .map(Command::helpLine)
                .collect(Collectors.joining());
    }
}

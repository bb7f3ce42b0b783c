package io.aplomb.platform.init.compose;

import io.aplomb.base.ShellQuoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conversion of a service's {@code entrypoint} and {@code command} into one line. */
record Commands(List<StoreReferences> stores) {
    /** Runs the script that its argument has with escaped line breaks. */
    private static final String RUN_ESCAPED = "eval \"$(printf %b \"$1\")\"";

    /** Returns the line, or nothing if the service runs its image's own command. */
    Optional<String> line(Service service) {
        Optional<List<String>> entryPoint = service.words("entrypoint");
        List<String> words =
                Stream.of(entryPoint, service.words("command"))
                        .flatMap(Optional::stream)
                        .flatMap(List::stream)
                        .map(this::withLocalStores)
                        .toList();
        if (words.isEmpty()) {
            return Optional.empty();
        }
        Element at =
                service.element()
                        .get("command")
                        .or(() -> service.element().get("entrypoint"))
                        .orElseThrow();
        String all = String.join(" ", words);
        if (Marks.isIn(all) || Passwords.isIn(all)) {
            at.refuse(
                    "this command has a password or a value that apply would ask for, and every account can read a command line",
                    "put the value into 'environment', and let a shell in the container read it as $$NAME");
        } else if (stores.stream().anyMatch(store -> store.isNamedIn(all))) {
            at.refuse(
                    "this command names the service of a database, which the platform replaces",
                    "put the name into a variable such as DB_HOST, and let a shell in the container read it as $$DB_HOST");
        }
        List<String> oneLine = onOneLine(words);
        if (oneLine.stream()
                .anyMatch(word ->
                        word.chars().anyMatch(c -> Character.isISOControl(c) && c != '\t'))) {
            at.refuse(
                    "only the script of 'sh -c' can have several lines",
                    "write the command on one line");
        }
        return Optional.of((entryPoint.isPresent() ? "exec " : "") + ShellQuoting.line(oneLine));
    }

    private String withLocalStores(String word) {
        String result = word;
        for (StoreReferences store : stores) {
            result = store.inCommand(result);
        }
        return result;
    }

    private static List<String> onOneLine(List<String> words) {
        int last = words.size() - 1;
        if (last < 2
                || !words.get(last - 1).matches("-[a-z]*c[a-z]*")
                || !words.get(last - 2).matches("(.*/)?(ba|da|a)?sh")) {
            return words;
        }
        String script = words.get(last).strip();
        List<String> result = new ArrayList<>(words.subList(0, last));
        result.addAll(
                script.contains("\n")
                        ? List.of(
                                RUN_ESCAPED,
                                "sh",
                                script.replace("\\", "\\\\").replace("\n", "\\n"))
                        : List.of(script));
        return result;
    }
}

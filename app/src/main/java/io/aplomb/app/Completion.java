package io.aplomb.app;

import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The completion script. It serves both shells, because zsh reads it through bashcompinit. */
final class Completion {
    private static final String SCRIPT =
            """
            #!/usr/bin/env bash
            # Completion of aplomb, for bash and zsh.
            if [ -n "${ZSH_VERSION:-}" ]; then
              autoload -U +X compinit bashcompinit
              type compdef >/dev/null || compinit
              bashcompinit
            fi

            # Prints the subcommands and options of a command, or fails if there is no such command.
            _aplomb_candidates() {
              case $1 in
            @CASES@    *) return 1 ;;
              esac
            }

            _aplomb() {
              local command=aplomb current=${COMP_WORDS[COMP_CWORD]} excluded='-*' index
              for ((index = 1; index < COMP_CWORD; index++)); do
                if _aplomb_candidates "$command ${COMP_WORDS[index]}" >/dev/null; then
                  command="$command ${COMP_WORDS[index]}"
                fi
              done
              case $current in -*) excluded= ;; esac
              COMPREPLY=($(compgen -W "$(_aplomb_candidates "$command")" -X "$excluded" -- "$current"))
            }

            complete -o default -F _aplomb aplomb
            """;

    private Completion() {}

    /** Returns the script for some commands. */
    static String script(Collection<String> names) {
        List<String> first = new ArrayList<>(names);
        first.addAll(List.of("help", "--log-format", "--version", "--help"));
        StringBuilder cases = new StringBuilder(branch(List.of(), first));
        for (String name : names) {
            if (!CommandTable.has(name)) {
                cases.append(branch(List.of(name), Commands.imitatedOptionNames(name)));
                continue;
            }
            for (Command command : Commands.syntax(name).all().toList()) {
                List<String> candidates = new ArrayList<>(Commands.optionNames(command));
                command.subcommands().forEach(subcommand -> candidates.add(subcommand.name()));
                if (command.path().size() == 1) {
                    candidates.addAll(Commands.imitatedOptionNames(name));
                }
                cases.append(branch(command.path(), candidates));
            }
        }
        return SCRIPT.replace("@CASES@", cases);
    }

    private static String branch(List<String> path, List<String> candidates) {
        return "    '%s') echo ' %s' ;;\n"
                .formatted(
                        ("aplomb " + String.join(" ", path)).strip(), String.join(" ", candidates));
    }
}

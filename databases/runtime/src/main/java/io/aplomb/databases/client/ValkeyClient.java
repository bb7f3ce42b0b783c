package io.aplomb.databases.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The program valkey-cli, or redis-cli. */
record ValkeyClient(Login login) implements Client {
    @Override
    public ClientCommand shell(boolean readOnly, List<String> arguments) throws IOException {
        String program =
                ProgramSearch.find(
                        login,
                        List.of("valkey-cli", "redis-cli"),
                        ProgramSearch.searchPath(),
                        "valkey-tools or redis-tools");
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(
                List.of(
                        "-h",
                        login.server().address(),
                        "-p",
                        Integer.toString(login.server().port())));
        command.addAll(arguments);
        return ClientCommand.of(
                login,
                command,
                Map.of("REDISCLI_AUTH", login.password(), "REDISCLI_HISTFILE", "/dev/null"));
    }
}

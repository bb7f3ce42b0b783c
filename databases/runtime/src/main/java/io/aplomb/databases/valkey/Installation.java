package io.aplomb.databases.valkey;

import io.aplomb.databases.model.Option;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The programs, the account and the data directory of a local server.
 *
 * @param product {@code valkey} or {@code redis}, with which the programs' names begin
 */
record Installation(String product, Path server, Account account, Path data) {
    /** The products in the order of preference. Their packages create accounts of these names. */
    private static final List<String> PRODUCTS = List.of("valkey", "redis");

    private static final Path DATA = Path.of("/var/lib/aplomb-valkey");

    static Installation find(Environment environment) throws IOException {
        String path =
                environment
                        .path(Option.PROGRAM_DIRECTORY)
                        .map(Path::toString)
                        .orElse(SystemPrograms.SEARCH_PATH);
        Path data =
                environment
                        .path(Option.DATA_DIRECTORY)
                        .orElse(DATA.resolve(environment.settings().name()));
        for (String product : PRODUCTS) {
            Optional<Path> server = ProcessRunner.find(product + "-server", path);
            if (server.isPresent()) {
                return new Installation(product, server.get(), account(data), data);
            }
        }
        throw new IOException(
                SystemPrograms.notInstalled("Valkey", "valkey-server or redis-server"));
    }

    /** Existing data keeps its account when the other product is installed. */
    private static Account account(Path data) throws IOException {
        String owner = Files.exists(data) ? Files.getOwner(data).getName() : "";
        if (PRODUCTS.contains(owner)) {
            return Account.of(owner);
        }
        for (String name : PRODUCTS) {
            if (UserDatabase.user(name).isPresent()) {
                return Account.of(name);
            }
        }
        return Account.of(PRODUCTS.getFirst());
    }

    Path client() {
        return server.resolveSibling(product + "-cli");
    }

    /** Returns the major and minor version, such as {@code 7.0}. */
    String version() throws IOException, InterruptedException {
        return account.run(server.toString(), "--version")
                .replaceFirst("(?s).*? v=(\\d+\\.\\d+).*", "$1");
    }
}

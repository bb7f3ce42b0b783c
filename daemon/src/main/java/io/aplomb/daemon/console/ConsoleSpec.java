package io.aplomb.daemon.console;

import io.aplomb.console.access.Role;
import io.aplomb.host.text.CliOptions;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command-line syntax of {@code aplomb console}. */
final class ConsoleSpec {

    /** The customary port of HAProxy's statistics page, also used in Module 16. */
    static final String DEFAULT_ADDRESS = "127.0.0.1:8404";

    static final String LISTEN = "--listen";
    static final String CERTIFICATE = "--certificate";
    static final String HOST = "--host";
    static final String SNAPSHOT_OPTION = "--snapshot";

    static final String TOKEN = "token";
    static final String LIST = "list";
    static final String ADD = "add";
    static final String REMOVE = "remove";
    static final String ROLE = "--role";

    private static final int FAILED = 1;

    private ConsoleSpec() {}

    static CommandSpec console() {
        CommandSpec command = CommandSpec.create().name(ConsoleCommand.NAME);
        command.usageMessage()
                .description(
                        "Web console and API to monitor and operate this machine and its cluster.");
        command.addOption(
                valued(LISTEN, "ADDRESS:PORT")
                        .description(
                                "Listening address (default: %s). Non-loopback addresses use"
                                                .formatted(DEFAULT_ADDRESS)
                                        + " HTTPS only.")
                        .build());
        command.addOption(
                valued(CERTIFICATE, "FILE")
                        .description(
                                "Certificate, chain and key in PEM, for HTTPS (default: a self-signed"
                                        + " certificate).")
                        .build());
        command.addOption(
                OptionSpec.builder(HOST)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .paramLabel("NAME")
                        .description(
                                "A host name to accept besides IP addresses, localhost and the"
                                        + " machine's own name; repeatable.")
                        .build());
        command.addOption(
                CliOptions.flag(
                        SNAPSHOT_OPTION,
                        "Print the status of all machines as JSON and exit, as the API does"
                                + " at /api/v1/platform."));
        return command.addSubcommand(TOKEN, tokens());
    }

    private static CommandSpec tokens() {
        CommandSpec tokens = child(TOKEN, "Manage the console's access tokens.");
        tokens.usageMessage().synopsisSubcommandLabel("COMMAND");
        tokens.addSubcommand(LIST, child(LIST, "List the tokens."));
        tokens.addSubcommand(
                ADD,
                named(child(ADD, "Create a token and print it. It is shown only once."))
                        .addOption(
                                OptionSpec.builder(ROLE)
                                        .type(Role.class)
                                        .arity("1")
                                        .paramLabel("viewer|operator|admin")
                                        .description("The token's role (default: viewer).")
                                        .build()));
        tokens.addSubcommand(REMOVE, named(child(REMOVE, "Remove a token.")));
        return tokens;
    }

    private static CommandSpec child(String name, String about) {
        CommandSpec command = CommandSpec.create().name(name);
        command.exitCodeOnInvalidInput(FAILED);
        command.usageMessage().description(about);
        return command.addOption(CliOptions.help());
    }

    private static CommandSpec named(CommandSpec command) {
        return command.addPositional(
                CliOptions.operand(
                        "NAME",
                        "1",
                        String.class,
                        "The token's name: letters, digits and . _ @ -"));
    }

    private static OptionSpec.Builder valued(String name, String label) {
        return OptionSpec.builder(name).type(String.class).arity("1").paramLabel(label);
    }
}

package io.aplomb.daemon.console;

import io.aplomb.console.access.Role;
import io.aplomb.host.text.Options;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What the command line of {@code aplomb console} accepts. */
final class ConsoleSpec {

    /** Where Module 16's statistics page is, too, and people look. */
    static final String USUAL_ADDRESS = "127.0.0.1:8404";

    static final String LISTEN = "--listen";
    static final String CERTIFICATE = "--certificate";
    static final String HOST = "--host";
    static final String PICTURE = "--picture";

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
                        "One place to watch the platform and to act: web pages and an API, for this"
                                + " machine and its cluster.");
        command.addOption(
                valued(LISTEN, "ADDRESS:PORT")
                        .description(
                                "Where it is served (default: %s). Where other machines reach it, by"
                                                .formatted(USUAL_ADDRESS)
                                        + " HTTPS alone.")
                        .build());
        command.addOption(
                valued(CERTIFICATE, "FILE")
                        .description(
                                "Certificate, chain and key in PEM, for HTTPS (default: one that"
                                        + " the console makes itself).")
                        .build());
        command.addOption(
                OptionSpec.builder(HOST)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .paramLabel("NAME")
                        .description(
                                "A name by which people ask for it, besides addresses, localhost"
                                        + " and the machine's own name; repeatable.")
                        .build());
        command.addOption(
                Options.flag(
                        PICTURE,
                        "Print how all machines stand now, as JSON, and end: what the API"
                                + " answers at /api/v1/platform."));
        return command.addSubcommand(TOKEN, tokens());
    }

    private static CommandSpec tokens() {
        CommandSpec tokens = child(TOKEN, "Who may use the console, and for what.");
        tokens.usageMessage().synopsisSubcommandLabel("COMMAND");
        tokens.addSubcommand(LIST, child(LIST, "Who has a token."));
        tokens.addSubcommand(
                ADD,
                named(child(ADD, "Make a token and print it, this once."))
                        .addOption(
                                OptionSpec.builder(ROLE)
                                        .type(Role.class)
                                        .arity("1")
                                        .paramLabel("viewer|operator|admin")
                                        .description("What its holder may do (default: viewer).")
                                        .build()));
        tokens.addSubcommand(REMOVE, named(child(REMOVE, "Take a token away.")));
        return tokens;
    }

    private static CommandSpec child(String name, String about) {
        CommandSpec command = CommandSpec.create().name(name);
        command.exitCodeOnInvalidInput(FAILED);
        command.usageMessage().description(about);
        return command.addOption(Options.help());
    }

    private static CommandSpec named(CommandSpec command) {
        return command.addPositional(
                PositionalParamSpec.builder()
                        .index("0")
                        .arity("1")
                        .type(String.class)
                        .paramLabel("NAME")
                        .description("Of who holds it: letters, digits and . _ @ -")
                        .build());
    }

    private static OptionSpec.Builder valued(String name, String label) {
        return OptionSpec.builder(name).type(String.class).arity("1").paramLabel(label);
    }
}

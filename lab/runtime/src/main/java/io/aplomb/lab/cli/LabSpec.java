package io.aplomb.lab.cli;

import static io.aplomb.host.text.CliOptions.subcommand;

import io.aplomb.host.text.CliOptions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command-line syntax of {@code aplomb lab}. */
final class LabSpec {
    static final String LAB = "--lab";
    static final String NAME = "--name";
    static final String LOOPBACK = "--loopback";
    static final String DISKS = "--disks";
    static final String JSON = "--json";
    static final String FOLLOW = "--follow";
    static final String ONE_WAY = "--one-way";
    static final String NETWORK = "--network";
    static final String DELAY = "--delay";

    private LabSpec() {}

    static CommandSpec lab() {
        CommandSpec lab = CliOptions.withExitCodeOne(CommandSpec.create().name(LabCommand.NAME));
        lab.usageMessage()
                .description(
                        "Simulate several machines on this one and inject failures; see docs/getting-started/lab.md.")
                .synopsisSubcommandLabel("COMMAND");
        add(lab, up());
        add(lab, subcommand("down", "Stop a lab and everything that runs in it.", "0..1", "LAB"));
        CommandSpec status = subcommand("status", "Show the status of a lab.", "0..1", "LAB");
        add(lab, status.addOption(CliOptions.flag(JSON, "As JSON.")));
        CommandSpec exec =
                subcommand(
                        "exec",
                        "Run a program on a machine, at this terminal; a shell when none is named.",
                        "1..*",
                        "MACHINE [PROGRAM ARGUMENT...]");
        exec.parser().stopAtPositional(true);
        add(lab, exec.addOption(labOption()));
        CommandSpec logs =
                subcommand(
                        "logs",
                        "Print the output of a machine's services.",
                        "1",
                        "MACHINE[/SERVICE]");
        add(
                lab,
                logs.addOption(CliOptions.flag("-f", FOLLOW, "Keep printing new output."))
                        .addOption(labOption()));
        target(lab, "kill", "Cut the power of a machine, or kill a service.");
        target(lab, "stop", "Shut a machine or a service down gracefully.");
        target(lab, "start", "Boot a machine, or start a service, and wait until it is ready.");
        target(lab, "pause", "Suspend a machine or a service (SIGSTOP).");
        target(lab, "resume", "Resume a suspended machine or service.");
        add(lab, cut());
        add(lab, slow());
        add(
                lab,
                subcommand("heal", "Reconnect all cables and remove all network faults.", "0", "")
                        .addOption(labOption()));
        return lab;
    }

    private static CommandSpec slow() {
        CommandSpec slow =
                subcommand("slow", "Delay every frame to and from a machine.", "1", "MACHINE");
        slow.addOption(
                CliOptions.text(
                        DELAY, "100ms|2s", "The delay in each direction (default: 100ms)."));
        return slow.addOption(labOption());
    }

    private static CommandSpec up() {
        CommandSpec up =
                subcommand(
                        "up",
                        "Start a lab, from a topology or a platform file, and wait until it is ready.",
                        "1",
                        "TOPOLOGY|FILE");
        up.addOption(
                CliOptions.text(NAME, "NAME", "The lab's name (default: that of its topology)."));
        up.addOption(
                CliOptions.flag(
                        DISKS,
                        "Give each machine a file system of its own, so that a power cut loses"
                                + " unsynced writes. Requires root."));
        return up.addOption(
                CliOptions.flag(
                        LOOPBACK,
                        "Use loopback addresses, as when network namespaces are not"
                                + " permitted: real programs, but no cables and no virtual IPs."));
    }

    private static CommandSpec cut() {
        CommandSpec cut =
                subcommand(
                        "cut",
                        "Pull the cables of a machine, or cut it off from another one.",
                        "1..2",
                        "MACHINE [MACHINE]");
        cut.addOption(
                CliOptions.flag(ONE_WAY, "Drop only frames from the first machine to the second."));
        cut.addOption(
                CliOptions.text(NETWORK, "NETWORK", "On this network only (default: on all)."));
        return cut.addOption(labOption());
    }

    private static void target(CommandSpec lab, String name, String about) {
        add(lab, subcommand(name, about, "1", "MACHINE[/SERVICE]").addOption(labOption()));
    }

    private static void add(CommandSpec lab, CommandSpec command) {
        lab.addSubcommand(command.name(), command);
    }

    private static OptionSpec labOption() {
        return CliOptions.text(LAB, "LAB", "The lab to use, if several are up.");
    }
}

package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.file.Answers;
import io.aplomb.platform.file.Schema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The command {@code aplomb init}. It never replaces a file. Not thread-safe. */
final class InitCommand {
    private static final List<String> TEMPLATES = List.of("one", "small", "full");

    /** After this many invalid answers to a question, the input is not coming from a person. */
    private static final int MAX_ATTEMPTS = 5;

    private static final String MACHINE = "[^\\s=,]+=[0-9A-Fa-f:.]+";
    private static final String VARIABLE = "[A-Za-z]\\w*(=\\S*)?";
    private static final String NONE = "none";
    private static final String DIRECTORY_QUESTION =
            "Its directory on this machine, to copy to the others";

    private final BufferedReader in;
    private final PrintStream out;

    InitCommand(InputStream in, PrintStream out) {
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.out = out;
    }

    int run(Arguments command) throws IOException {
        if (command.has(PlatformSpec.SCHEMA)) {
            out.print(Schema.json());
            return 0;
        }
        String file = PlatformSpec.file(command);
        if (Files.exists(Path.of(file))) {
            throw new IOException(file + " exists; edit it, or name another file");
        }
        if (command.has(PlatformSpec.TEMPLATE)) {
            Files.writeString(Path.of(file), template(command.value(PlatformSpec.TEMPLATE, "")));
            out.printf(
                    "Wrote %s. Put your own names and addresses into it, and then run: aplomb plan %s%n",
                    file, file);
            return 0;
        }
        Files.writeString(Path.of(file), ask().file());
        out.printf("Wrote %s.%n", file);
        Source.read(file);
        out.printf(
                "See what it means: aplomb plan %s%nBuild it:          aplomb apply %s%n",
                file, file);
        return 0;
    }

    static String template(String name) throws IOException {
        if (!TEMPLATES.contains(name)) {
            throw new IOException(
                    "there is no template '%s'; %s"
                            .formatted(name, Suggestions.advice(name, TEMPLATES)));
        }
        try (InputStream text = InitCommand.class.getResourceAsStream(name + ".yaml")) {
            return new String(Objects.requireNonNull(text).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Answers ask() throws IOException {
        String name = ask("The platform's name", "platform", "[a-z][a-z0-9-]{0,23}");
        Map<String, String> machines = new LinkedHashMap<>();
        String listed =
                ask(
                        "The machines, as HOSTNAME=ADDRESS ... (one is enough to begin; of three, the last only votes)",
                        "",
                        "%1$s([\\s,]+%1$s)*".formatted(MACHINE));
        for (String each : listed.split("[\\s,]+", -1)) {
            machines.put(
                    each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
        }
        String address =
                ask(
                        "A free address on their network, for the clients; for rented machines, external",
                        machines.size() == 1 ? Answers.EXTERNAL : "",
                        "[0-9A-Fa-f:.]+(/[0-9]+)?|" + Answers.EXTERNAL);
        List<String> application = askApplication();
        String engine =
                ask(
                        "The database: postgresql, mariadb, galera or none",
                        "postgresql",
                        "postgresql|mariadb|galera|none");
        boolean sharedFiles =
                (machines.size() == 1 || machines.size() >= Answers.FILE_SERVERS)
                        && ask(
                                        "Shared files, such as uploads, on the machines' root disks: yes or no",
                                        "no",
                                        "yes|no")
                                .equals("yes");
        return new Answers(
                name,
                machines,
                address,
                application,
                Optional.of(engine).filter(each -> !each.equals(NONE)),
                sharedFiles);
    }

    private List<String> askApplication() throws IOException {
        List<String> lines = new ArrayList<>();
        String kind =
                ask(
                        "How the application runs: command, php, image, tomcat or service",
                        "command",
                        "command|php|image|tomcat|service");
        switch (kind) {
            case "tomcat" -> {
                lines.add("tomcat:");
                lines.add("  war: " + text("Its web archive on this machine", ""));
                lines.add("  home: " + text("Tomcat's directory on the machines", "/opt/tomcat"));
            }
            case "service" -> lines.add("service: " + text("The name of its systemd unit", ""));
            case "image" -> {
                lines.add(
                        "image: "
                                + text(
                                        "Its image, as an archive or REGISTRY/NAME@sha256:DIGEST",
                                        ""));
                lines.addAll(askRelease());
            }
            case "php" -> {
                String files = text(DIRECTORY_QUESTION, "");
                lines.add("php: " + text("Its document root, in that directory", "public"));
                lines.add("files: " + files);
                lines.addAll(askBuild());
                lines.addAll(askRelease());
            }
            default -> {
                lines.add("command: " + text("Its command line", ""));
                if (lines.addAll(optionalKey("files", DIRECTORY_QUESTION))) {
                    lines.addAll(askBuild());
                }
                lines.addAll(askRelease());
            }
        }
        if (!kind.equals("service")) {
            lines.addAll(askEnvironment());
        }
        lines.add("port: " + ask("Its port", "8080", "[0-9]{1,5}"));
        lines.add("health: " + ask("The page that shows whether it works", "/", "/[\\w.~/-]*"));
        return lines;
    }

    private List<String> askBuild() throws IOException {
        return optionalKey("build", "Its build command, which prepares the copy on each machine");
    }

    private List<String> askRelease() throws IOException {
        return optionalKey("release", "Its release command, such as a migration");
    }

    /** A secret is named after its variable, and {@code apply} asks for its value. */
    private List<String> askEnvironment() throws IOException {
        String listed =
                ask(
                        "Its variables, as NAME=VALUE ..., or NAME alone for a secret",
                        NONE,
                        "%1$s(\\s+%1$s)*".formatted(VARIABLE));
        if (listed.equals(NONE)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("environment:"));
        for (String each : listed.split("\\s+", -1)) {
            String[] parts = each.split("=", 2);
            String value =
                    parts.length == 2
                            ? parts[1]
                            : "{secret:%s}"
                                    .formatted(each.toLowerCase(Locale.ROOT).replace('_', '-'));
            lines.add("  %s: %s".formatted(parts[0], Answers.quoted(value)));
        }
        return lines;
    }

    /** Returns the line of a key, or no line if the answer is "none". */
    private List<String> optionalKey(String key, String question) throws IOException {
        String answer = text(question, NONE);
        return answer.equals(NONE) ? List.of() : List.of(key + ": " + answer);
    }

    private String text(String question, String defaultAnswer) throws IOException {
        return Answers.quoted(ask(question, defaultAnswer, ".+"));
    }

    private String ask(String question, String defaultAnswer, String pattern) throws IOException {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            out.print(
                    question + (defaultAnswer.isEmpty() ? "" : " [" + defaultAnswer + "]") + ": ");
            out.flush();
            String line = in.readLine();
            if (line == null) {
                break;
            }
            String answer = line.isBlank() ? defaultAnswer : line.strip();
            if (answer.matches(pattern)) {
                return answer;
            }
            out.printf("'%s' is not a possible answer.%n", answer);
        }
        throw new IOException(
                "a question has no answer; to edit a file instead: aplomb init --template small");
    }
}

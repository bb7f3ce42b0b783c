package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.file.Schema;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.model.Backups;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The command {@code aplomb init}. It never replaces a file. Not thread-safe. */
final class InitCommand {
    private static final List<String> TEMPLATES = List.of("one", "small", "full");

    private final Map<String, String> environment;
    private final InputStream in;
    private final PrintStream out;

    InitCommand(InputStream in, PrintStream out, Map<String, String> environment) {
        this.environment = environment;
        this.in = in;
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
        write(file, InitSource.of(Path.of(file), command.value(PlatformSpec.FROM)));
        return 0;
    }

    private void write(String file, InitSource source) throws IOException {
        Inferred inferred = source.read(environment);
        out.printf("Read %s as %s.%n", source.source(), inferred.kind());
        inferred.notes().forEach(note -> out.println("  " + note));
        String text =
                new InitQuestions(new Dialogue(in, out))
                        .ask(inferred)
                        .file(source.platformName(inferred), inferred);
        // A slip in one answer is corrected sooner in the file than in a second run.
        Files.writeString(Path.of(file), text, StandardOpenOption.CREATE_NEW);
        out.printf("Wrote %s.%n", file);
        for (Map.Entry<String, String> each : inferred.newFiles().entrySet()) {
            out.println(source.add(each.getKey(), each.getValue()));
        }
        Source.read(file)
                .contents()
                .main()
                .backups()
                .flatMap(Backups::credentials)
                .ifPresent(secret ->
                        out.printf(
                                "For the secret %s, apply needs ACCESS_KEY:SECRET_KEY of S3, or the private key of SFTP.%n",
                                secret));
        out.printf(
                "See what it means: aplomb plan %s%nBuild it:          aplomb apply %s%n",
                file, file);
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
}

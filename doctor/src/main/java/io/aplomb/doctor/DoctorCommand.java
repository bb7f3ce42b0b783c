package io.aplomb.doctor;

import io.aplomb.base.command.Arguments;
import io.aplomb.doctor.check.Problem.Severity;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.doctor.gather.ConfigurationReader.UnknownFileException;
import io.aplomb.host.text.MessageLanguage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The command {@code aplomb doctor [--json] [--fix] [--lang en|fr] [FILE...]}. */
public final class DoctorCommand {
    /** The command name. */
    public static final String NAME = "doctor";

    private static final String JSON = "--json";
    private static final String FIX = "--fix";
    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final LocalDiagnostics doctor;
    private final List<FileCheck> checks;
    private final RemoteMachines others;
    private final HostFixer remedy;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param checks those that the capabilities supply
     * @param remedy implements {@code --fix}
     */
    public DoctorCommand(
            Map<String, String> environment,
            LocalDiagnostics doctor,
            List<FileCheck> checks,
            RemoteMachines others,
            HostFixer remedy,
            PrintStream out,
            PrintStream err) {
        this.environment = environment;
        this.doctor = doctor;
        this.checks = List.copyOf(checks);
        this.others = others;
        this.remedy = remedy;
        this.out = out;
        this.err = err;
    }

    /** Runs the checks and prints the findings. Returns 1 if there is an error. */
    public int run(Arguments command) {
        Optional<String> language = MessageLanguage.requested(command);
        Optional<String> usageError = language.flatMap(MessageLanguage::problem);
        List<Path> files = command.operands().stream().map(Path::of).toList();
        boolean fix = command.has(FIX);
        if (usageError.isEmpty() && fix && !files.isEmpty()) {
            usageError = Optional.of("--fix is about this machine, not about files");
        }
        if (usageError.isPresent()) {
            return failed(usageError.get());
        }
        if (fix && !remedy.offer(command.confirms("fix"))) {
            return FAILED;
        }
        boolean french = MessageLanguage.isFrench(language, environment);
        try {
            List<Finding> findings =
                    files.isEmpty()
                            ? doctor.findings(others, french)
                            : doctor.files(files, checks, french);
            out.print(
                    command.has(JSON)
                            ? LocalDiagnostics.json(findings) + "\n"
                            : DoctorText.of(findings, new DoctorMessages(french)));
            out.flush();
            return findings.stream()
                            .anyMatch(each -> each.severity().equals(Severity.ERROR.label()))
                    ? FAILED
                    : OK;
        } catch (NoSuchFileException absent) {
            return failed("there is no file " + absent.getMessage());
        } catch (IOException unreadable) {
            return failed("cannot read " + unreadable.getMessage());
        } catch (UnknownFileException unknown) {
            return failed(String.valueOf(unknown.getMessage()));
        }
    }

    private int failed(String why) {
        err.println("aplomb doctor: " + why);
        return FAILED;
    }
}

package io.aplomb.daemon.report;

import io.aplomb.base.command.Arguments;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.ProgramVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The {@code aplomb report} command, which writes a ZIP archive for a request for support. */
public final class ReportCommand {
    /** The command name. */
    public static final String NAME = "report";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

    /** Runs pcs commands on the live cluster. */
    public interface Pcs {
        /**
         * Returns the output of a command.
         *
         * @throws IOException if the command fails
         */
        String run(List<String> arguments) throws IOException;
    }

    private final AplombPlatform platform;
    private final Pcs pcs;
    private final PrintStream out;
    private final PrintStream err;

    public ReportCommand(AplombPlatform platform, Pcs pcs, PrintStream out, PrintStream err) {
        this.platform = platform;
        this.pcs = pcs;
        this.out = out;
        this.err = err;
    }

    /** Returns the name of an archive for which the command line gives none. */
    public static String defaultFile() {
        return name() + ".zip";
    }

    private static String name() {
        return "aplomb-report-" + TIME.format(LocalDateTime.now(ZoneId.systemDefault()));
    }

    /** Writes the archive, readable only by its owner. Returns 1 if it cannot be written. */
    public int run(Arguments command) {
        String name = name();
        Path file = Path.of(command.operand(0, name + ".zip")).toAbsolutePath();
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            err.printf("aplomb report: %s exists; remove it or name another file%n", file);
            return 1;
        }
        try {
            Map<String, String> files =
                    new LinkedHashMap<>(
                            new ReportContents(
                                            platform,
                                            pcs,
                                            command.has("--application-logs"),
                                            each -> err.println("collecting " + each))
                                    .collect());
            files.put("version.txt", "aplomb " + ProgramVersion.number() + "\n");
            AtomicFile.writeSecret(file, zip(name, files));
            files.getOrDefault(ReportContents.MISSING, "")
                    .lines()
                    .forEach(line -> err.println("missing: " + line));
        } catch (IOException failed) {
            err.printf("aplomb report: cannot create %s: %s%n", file, failed.getMessage());
            return 1;
        }
        out.printf(
                "Wrote %s.%nRead it before you share it: it contains addresses, names, and any"
                        + " secret that does not look like one.%n",
                file);
        return 0;
    }

    private static byte[] zip(String directory, Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(directory + "/" + file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}

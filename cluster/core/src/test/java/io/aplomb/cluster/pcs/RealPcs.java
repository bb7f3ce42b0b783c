package io.aplomb.cluster.pcs;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the locally installed pcs on a CIB file. */
final class RealPcs {

    static final String VERSION = "0.11.5";
    private static final long TIMEOUT_SECONDS = 120;

    private final Path directory;

    RealPcs(Path directory) {
        this.directory = directory;
    }

    /** Returns why the installed pcs cannot be used, or the empty string if it can. */
    static String unavailableReason(Path directory) {
        try {
            Path out = directory.resolve("version");
            Process process =
                    new ProcessBuilder("pcs", "--version").redirectOutput(out.toFile()).start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return "pcs does not respond";
            }
            String version = Files.readString(out).strip();
            return version.equals(VERSION) ? "" : "pcs is " + version + ", not " + VERSION;
        } catch (IOException e) {
            return "pcs is not installed: " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    Outcome run(Element cib, List<String> args) throws IOException, InterruptedException {
        Path file = directory.resolve("cib.xml");
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Files.writeString(file, CibWriter.write(cib));
        List<String> command = new ArrayList<>(List.of("pcs", "-f", file.toString()));
        command.addAll(args);
        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("pcs timed out: " + args);
        }
        Element after =
                CibReader.readAsWritten(Files.readString(file), "after", new Diagnostics())
                        .orElseThrow(() -> new IOException("pcs wrote an invalid CIB: " + args));
        return new Outcome(
                process.exitValue(), Files.readAllLines(out), Files.readAllLines(err), "", after);
    }
}

package io.aplomb.doctor;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.doctor.gather.ConfigurationReader;
import io.aplomb.doctor.gather.ConfigurationReader.UnknownFileException;
import io.aplomb.doctor.gather.FactGatherer;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the doctor on this machine for the console, other machines and the command line.
 * Thread-safe; a run takes several seconds.
 */
public final class LocalDiagnostics {
    /** The request for a machine's report. */
    public static final Operation<Language, String> REPORT =
            new Operation<>("doctor.report", Language.class, String.class);

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private final Map<String, String> environment;
    private final String machine;
    private final FactGatherer gatherer;

    /**
     * @param machine this machine's name in the cluster
     * @param version the Aplomb version
     */
    public LocalDiagnostics(Map<String, String> environment, String machine, String version) {
        this.environment = Map.copyOf(environment);
        this.machine = machine;
        this.gatherer = new FactGatherer(machine, version, StateDirectory.of(environment).path());
    }

    /** The language in which a machine answers. */
    public record Language(boolean french) {}

    /** Examines this machine, and returns its {@link #REPORT}. */
    public String report(Language language) {
        return new Doctor(gatherer, language.french()).report(ClusterFacts.of(environment));
    }

    /**
     * Examines this machine, and returns the titles of its errors in English, without those that
     * the verdict on the status finds by itself.
     */
    public List<String> errors() {
        return new Doctor(gatherer, false).errors(ClusterFacts.of(environment));
    }

    /**
     * Converts the machines' responses to the JSON array that {@code aplomb doctor --json} prints,
     * for the console's viewers. They may not read configurations, so the parsers' messages are
     * withheld.
     */
    public String json(List<Doctor.MachineResponse> responses, boolean french) {
        DoctorMessages messages = new DoctorMessages(french);
        return json(
                new Doctor(gatherer, french)
                        .platform(responses).stream().map(messages::withoutQuotation).toList());
    }

    static String json(List<Finding> findings) {
        return GSON.toJson(findings);
    }

    List<Finding> findings(RemoteMachines others, boolean french) {
        CompletableFuture<List<Doctor.MachineResponse>> responses =
                CompletableFuture.supplyAsync(() -> RemoteDiagnostics.collect(others, french));
        return new Doctor(gatherer, french).platform(ClusterFacts.of(environment), responses);
    }

    /** Checks configuration files alone, independently of the machine they are meant for. */
    List<Finding> files(List<Path> files, List<FileCheck> checks, boolean french)
            throws IOException, UnknownFileException {
        Configurations read =
                ConfigurationReader.ofMachine(machine, false)
                        .read(files, OffsetDateTime.now(ZoneId.systemDefault()), checks);
        return new Doctor(gatherer, french).files(read);
    }
}

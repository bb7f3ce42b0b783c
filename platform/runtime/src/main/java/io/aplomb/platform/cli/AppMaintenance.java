package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.MaintenanceSwitch;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.compile.MaintenancePages;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The command {@code aplomb app maintenance}. */
record AppMaintenance(Cluster cluster, PrintStream out) {
    private static final String STANDARD_INPUT = "-";

    void run(String application, Arguments command) throws IOException, InterruptedException {
        String state = command.operand(1, "");
        if (state.equals("on")) {
            on(application, page(command));
        } else if (!state.equals("off")) {
            throw new IOException("'%s' is not valid; write on or off".formatted(state));
        } else if (command.has(AppSpec.PAGE)) {
            throw new IOException("--content has no effect with off; remove it");
        } else {
            off(application);
        }
    }

    void on(String application, byte[] page) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock("app maintenance")) {
            new MaintenanceSwitch(cluster, application).on(page);
        }
        out.printf("The balancers show the maintenance page of %s.%n", application);
    }

    void off(String application) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock("app maintenance")) {
            new MaintenanceSwitch(cluster, application).off();
        }
        out.printf("The balancers send requests to %s.%n", application);
    }

    /** Returns the page that a command line names, cut one byte after the greatest size. */
    private static byte[] page(Arguments command) throws IOException {
        try (InputStream page = open(command.value(AppSpec.PAGE, ""))) {
            return page.readNBytes(MaintenancePages.MAX_PAGE_BYTES + 1);
        }
    }

    /** Returns the page that is shown unless the administrator names one. */
    static byte[] defaultPage() throws IOException {
        try (InputStream page = open("")) {
            return page.readAllBytes();
        }
    }

    private static InputStream open(String name) throws IOException {
        if (name.isEmpty()) {
            return Objects.requireNonNull(
                    AppMaintenance.class.getResourceAsStream("maintenance.html"));
        } else if (name.equals(STANDARD_INPUT)) {
            return System.in;
        } else if (!Files.isReadable(Path.of(name))) {
            throw new IOException("cannot read the page " + name);
        }
        return Files.newInputStream(Path.of(name));
    }
}

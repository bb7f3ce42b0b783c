package io.aplomb.console.api;

import io.aplomb.api.platform.ApplicationStatus;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformCommand.Kind;
import io.aplomb.console.access.Role;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.api.ApiOperation.Method;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** API operations that run the commands of a platform. They return before the command ends. */
record CommandOperations(ApiServices services) {

    /** The release to return to. */
    record ToRelease(int release) {}

    void addTo(RoutingTable table) {
        for (Kind kind : Kind.values()) {
            table.add(
                    new ApiOperation(
                            Method.POST,
                            path(kind),
                            Optional.of(Role.OPERATOR),
                            "Starts aplomb %s.".formatted(commandLine(kind)),
                            List.of(),
                            kind == Kind.ROLLBACK ? Optional.of(ToRelease.class) : Optional.empty(),
                            CommandRun.class,
                            AuditMode.BEFORE,
                            call -> start(call, kind)));
        }
        table.get(
                "/commands/{machine}/{run}",
                Role.OPERATOR,
                "Returns the output of a command that was started, and whether it is done.",
                CommandRun.class,
                this::progress);
    }

    private Reply start(ApiCall call, Kind kind) throws IOException, HttpStatusException {
        String subject = subject(call, kind);
        int release = kind == Kind.ROLLBACK ? call.body(ToRelease.class).release() : 0;
        return JsonResponses.reply(
                services.platform()
                        .start(new PlatformCommand(kind, subject, release), call.author()));
    }

    private String subject(ApiCall call, Kind kind) throws IOException, HttpStatusException {
        return switch (kind) {
            case BEGIN_MAINTENANCE, END_MAINTENANCE -> {
                names().node(call.name("machine"));
                yield call.name("machine");
            }
            case RESTART, ROLLBACK, SHOW_PAGE, HIDE_PAGE -> {
                NameValidator.check(
                        "application",
                        call.name("application"),
                        services.platform().applications().stream().map(ApplicationStatus::name));
                yield call.name("application");
            }
            case BACKUP -> {
                names().backup(call.name("job"));
                yield call.name("job");
            }
        };
    }

    private Reply progress(ApiCall call) throws IOException, HttpStatusException {
        names().node(call.name("machine"));
        String id = call.name("run");
        CommandRun run =
                services.platform()
                        .progress(call.name("machine"), id)
                        .orElseThrow(() ->
                                new HttpStatusException(
                                        HttpStatusException.NOT_FOUND,
                                        "There is no command '" + id + "'.",
                                        "A daemon forgets its commands when it restarts."));
        if (!run.running()) {
            services.live().sampleNow();
        }
        return JsonResponses.reply(run);
    }

    private NameValidator names() throws IOException {
        return new NameValidator(services.live().snapshot());
    }

    private static String path(Kind kind) {
        return switch (kind) {
            case BEGIN_MAINTENANCE -> "/machines/{machine}/begin-maintenance";
            case END_MAINTENANCE -> "/machines/{machine}/end-maintenance";
            case RESTART -> "/applications/{application}/restart";
            case ROLLBACK -> "/applications/{application}/rollback";
            case SHOW_PAGE -> "/applications/{application}/begin-maintenance";
            case HIDE_PAGE -> "/applications/{application}/end-maintenance";
            case BACKUP -> "/backups/{job}/run";
        };
    }

    private static String commandLine(Kind kind) {
        return switch (kind) {
            case BEGIN_MAINTENANCE -> "maintain --begin MACHINE";
            case END_MAINTENANCE -> "maintain --end MACHINE";
            case RESTART -> "app restart";
            case ROLLBACK -> "app rollback";
            case SHOW_PAGE -> "app maintenance on";
            case HIDE_PAGE -> "app maintenance off";
            case BACKUP -> "backup run";
        };
    }
}

package io.aplomb.storage.backup.node;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.command.AdminChannel;
import io.aplomb.host.command.AdminHandlers;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The {@link RestoreAdmin} of a daemon, called through its admin socket. Not thread-safe. */
public record RestoreAdminClient(AdminChannel channel) implements RestoreAdmin {
    private static final Operation<Moment, Moment> FIND =
            new Operation<>("restore-admin.find", Moment.class, Moment.class);
    private static final Operation<Moment, Gap> GAP =
            new Operation<>("restore-admin.gap", Moment.class, Gap.class);
    private static final Operation<String, Moment> SAVE =
            new Operation<>("restore-admin.save", String.class, Moment.class);
    private static final Operation<Opening, Copy> OPEN =
            new Operation<>("restore-admin.open", Opening.class, Copy.class);
    private static final Operation<Copy, Empty> CLOSE =
            Operation.of("restore-admin.close", Copy.class);
    private static final Operation<Named, Counters> COUNTERS =
            new Operation<>("restore-admin.counters", Named.class, Counters.class);
    private static final Operation<Named, Counters> COUNTERS_AT =
            new Operation<>("restore-admin.counters-at", Named.class, Counters.class);
    private static final Operation<Advance, Empty> ADVANCE =
            Operation.of("restore-admin.advance", Advance.class);
    private static final Operation<Moment, Staged> STAGE_SERVER =
            new Operation<>("restore-admin.stage-server", Moment.class, Staged.class);
    private static final Operation<Staged, Empty> REPLACE_SERVER =
            Operation.of("restore-admin.replace-server", Staged.class);
    private static final Operation<Directory, Empty> REPLACE_FILES =
            Operation.of("restore-admin.replace-files", Directory.class);
    private static final Operation<String, Empty> CLEAR_KEYS =
            Operation.of("restore-admin.clear-keys", String.class);
    private static final Operation<Moment, Empty> REPLACE_KEYS =
            Operation.of("restore-admin.replace-keys", Moment.class);
    private static final Operation<Named, String[]> CHANGED_SECRETS =
            new Operation<>("restore-admin.changed-secrets", Named.class, String[].class);
    private static final Operation<Secrets, Empty> REPLACE_SECRETS =
            Operation.of("restore-admin.replace-secrets", Secrets.class);

    private record Opening(Moment moment, Map<String, String> passwords, long pid) {}

    private record Named(Moment moment, List<String> names) {}

    private record Advance(String job, Counters issued) {}

    private record Directory(Moment moment, String path) {}

    private record Secrets(Moment moment, List<String> names, List<String> kept) {}

    /** The daemon's side, which must be told for which process it opens a copy. */
    public interface Local extends RestoreAdmin {
        /** Like {@link #open(Moment, Map)}, for another process of this machine. */
        Copy open(Moment moment, Map<String, String> passwords, long pid)
                throws CommandFailure, IOException, InterruptedException;

        @Override
        default Copy open(Moment moment, Map<String, String> passwords)
                throws CommandFailure, IOException, InterruptedException {
            return open(moment, passwords, ProcessHandle.current().pid());
        }
    }

    /** Adds the daemon's side of these calls. */
    public static void addHandlers(AdminHandlers<Local> handlers) {
        handlers.on(FIND, RestoreAdmin::find);
        handlers.on(GAP, RestoreAdmin::gap);
        handlers.on(SAVE, RestoreAdmin::save);
        handlers.on(OPEN, (admin, it) -> admin.open(it.moment(), it.passwords(), it.pid()));
        handlers.onVoid(CLOSE, RestoreAdmin::close);
        handlers.on(COUNTERS, (admin, it) -> admin.counters(it.moment().job(), it.names()));
        handlers.on(COUNTERS_AT, (admin, it) -> admin.countersAt(it.moment(), it.names()));
        handlers.onVoid(ADVANCE, (admin, it) -> admin.advance(it.job(), it.issued()));
        handlers.on(STAGE_SERVER, RestoreAdmin::stageServer);
        handlers.onVoid(REPLACE_SERVER, RestoreAdmin::replaceServer);
        handlers.onVoid(REPLACE_FILES, (admin, it) -> admin.replaceFiles(it.moment(), it.path()));
        handlers.onVoid(CLEAR_KEYS, RestoreAdmin::clearKeys);
        handlers.onVoid(REPLACE_KEYS, RestoreAdmin::replaceKeys);
        handlers.on(
                CHANGED_SECRETS,
                (admin, it) ->
                        admin.changedSecrets(it.moment(), it.names()).toArray(String[]::new));
        handlers.onVoid(
                REPLACE_SECRETS,
                (admin, it) -> admin.replaceSecrets(it.moment(), it.names(), it.kept()));
    }

    @Override
    public Moment find(Moment wanted) throws CommandFailure, IOException {
        return channel.call(FIND, wanted);
    }

    @Override
    public Gap gap(Moment files) throws CommandFailure, IOException {
        return channel.call(GAP, files);
    }

    @Override
    public Moment save(String job) throws CommandFailure, IOException {
        return channel.call(SAVE, job);
    }

    @Override
    public Copy open(Moment moment, Map<String, String> passwords)
            throws CommandFailure, IOException {
        return channel.call(OPEN, new Opening(moment, passwords, ProcessHandle.current().pid()));
    }

    @Override
    public void close(Copy copy) throws CommandFailure, IOException {
        channel.call(CLOSE, copy);
    }

    @Override
    public Counters counters(String job, List<String> databases)
            throws CommandFailure, IOException {
        return channel.call(COUNTERS, new Named(Moment.at(job, 0), databases));
    }

    @Override
    public Counters countersAt(Moment moment, List<String> databases)
            throws CommandFailure, IOException {
        return channel.call(COUNTERS_AT, new Named(moment, databases));
    }

    @Override
    public void advance(String job, Counters issued) throws CommandFailure, IOException {
        channel.call(ADVANCE, new Advance(job, issued));
    }

    @Override
    public Staged stageServer(Moment moment) throws CommandFailure, IOException {
        return channel.call(STAGE_SERVER, moment);
    }

    @Override
    public void replaceServer(Staged staged) throws CommandFailure, IOException {
        channel.call(REPLACE_SERVER, staged);
    }

    @Override
    public void replaceFiles(Moment moment, String directory) throws CommandFailure, IOException {
        channel.call(REPLACE_FILES, new Directory(moment, directory));
    }

    @Override
    public void clearKeys(String job) throws CommandFailure, IOException {
        channel.call(CLEAR_KEYS, job);
    }

    @Override
    public void replaceKeys(Moment moment) throws CommandFailure, IOException {
        channel.call(REPLACE_KEYS, moment);
    }

    @Override
    public List<String> changedSecrets(Moment moment, List<String> names)
            throws CommandFailure, IOException {
        return List.of(channel.call(CHANGED_SECRETS, new Named(moment, names)));
    }

    @Override
    public void replaceSecrets(Moment moment, List<String> names, List<String> kept)
            throws CommandFailure, IOException {
        channel.call(REPLACE_SECRETS, new Secrets(moment, names, kept));
    }
}

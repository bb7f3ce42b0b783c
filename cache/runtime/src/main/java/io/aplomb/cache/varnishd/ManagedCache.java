package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.base.Diagnostics;
import io.aplomb.cache.vcl.VclProgram;
import io.aplomb.cache.vcl.syntax.SourceFile;
import io.aplomb.host.control.ManagedService;
import io.aplomb.host.control.ProcessStatusReport;
import io.aplomb.host.file.ConfigurationCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The control socket operations of a cache that has varnishd's command line. */
record ManagedCache(Options options, Programs programs, CacheService service, Commands commands)
        implements ManagedService {
    @Override
    public ProcessStatusReport status() {
        return ProcessStatusReport.of(
                "cache",
                options.files.stream()
                        .map(file -> Path.of(file).toAbsolutePath().toString())
                        .toList());
    }

    @Override
    public Optional<ActionOutcome> act(Action action, String author) {
        return Optional.empty();
    }

    @Override
    public ActionOutcome reload() {
        try {
            return new ActionOutcome(true, commands.reload());
        } catch (CommandException refused) {
            return new ActionOutcome(false, refused.reason());
        }
    }

    @Override
    public ActionOutcome check(Path file, byte[] content) {
        return ConfigurationCheck.run(
                options.files.stream().map(each -> Path.of(each).toAbsolutePath()).toList(),
                () -> compile(file, content));
    }

    private ActionOutcome compile(Path file, byte[] content) {
        Diagnostics diagnostics = new Diagnostics();
        VclProgram program =
                VclProgram.load(
                        new SourceFile(file.toString(), new String(content, ISO_8859_1)),
                        programs,
                        diagnostics);
        if (program != null) {
            program.discard();
        }
        return new ActionOutcome(program != null, diagnostics.render());
    }

    @Override
    public Optional<ActionOutcome> cache(List<String> arguments) {
        return service.server().engine().proxies().caches().command(arguments);
    }
}

package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.model.DocumentRoot;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.routing.files.Directories;
import io.aplomb.balancer.routing.files.Lookup;
import io.aplomb.linux.FileCalls;

/** The actions that test files: {@code try_files}, {@code if} and {@code $realpath_root}. */
final class FileTests {
    private static final VariableName TESTED = SiteRequest.variable(SiteAction.TESTED);
    private static final VariableName REAL_ROOT = SiteRequest.variable(SiteAction.REAL_ROOT);
    private static final VariableName ALIAS_SUFFIX = SiteRequest.variable(SiteAction.ALIAS_SUFFIX);

    private FileTests() {}

    static Verdict tryFiles(SiteAction.TryFiles action, SiteRequest request) {
        DocumentRoot root = action.root();
        String directory = request.render(root.directory());
        String uri = request.uri();
        String replaced = uri.substring(0, Math.clamp(root.aliasLength(), 0, uri.length()));
        for (SiteAction.Candidate candidate : action.candidates()) {
            String name = name(candidate, replaced, request);
            Lookup found = request.find(root, directory + name);
            if (found == null) {
                return Verdict.Plain.PAUSE;
            }
            if (found.status() == null || found.isDirectory() != candidate.directory()) {
                continue;
            }
            if (root.aliasLength() != DocumentRoot.WHOLE_PATH) {
                request.setUri(replaced + name);
            } else if (!candidate.directory()) {
                request.setUri(name);
                request.set(ALIAS_SUFFIX, name);
            }
            return Verdict.Plain.CONTINUE;
        }
        return action.status() == 0
                ? request.redirect(name(action.fallback(), replaced, request))
                : request.fail(action.status());
    }

    /** As in nginx, a computed name loses the prefix that an alias replaces. */
    private static String name(
            SiteAction.Candidate candidate, String replaced, SiteRequest request) {
        String name = request.render(candidate.name());
        return candidate.computed() && name.startsWith(replaced)
                ? name.substring(replaced.length())
                : name;
    }

    static Verdict test(SiteAction.TestFile test, SiteRequest request) {
        Lookup found = request.find("", request.render(test.path()));
        if (found == null) {
            return Verdict.Plain.PAUSE;
        }
        FileCalls.Status status = found.status();
        boolean holds =
                status != null
                        && switch (test.operator()) {
                            case 'f' -> status.isFile();
                            case 'd' -> status.isDirectory();
                            case 'x' -> status.isExecutable();
                            default -> status.isFile() || status.isDirectory();
                        };
        request.set(TESTED, holds ? "1" : "0");
        return Verdict.Plain.CONTINUE;
    }

    static Verdict resolve(String root, SiteRequest request) {
        return request.await(
                () -> Directories.realPath(root),
                "",
                real -> {
                    request.set(REAL_ROOT, real);
                    // An empty root would let the client name any file of the machine.
                    return real.isEmpty() ? request.fail(404) : Verdict.Plain.CONTINUE;
                });
    }
}

package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.htaccess.Decision;
import io.aplomb.balancer.htaccess.DirectoryWalk;
import io.aplomb.balancer.htaccess.FileTree;
import io.aplomb.balancer.htaccess.Request;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.routing.files.SiteFiles;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.HttpHead;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** The action that applies the {@code .htaccess} files to a request. */
final class HtaccessCheck {
    private static final VariableName INTERNAL = SiteRequest.variable(SiteAction.INTERNAL);
    private static final VariableName FINAL = SiteRequest.variable("txn.htaccess_final");

    private HtaccessCheck() {}

    static Verdict run(SiteAction.CheckHtaccess action, SiteRequest request) {
        Request facts = facts(action, request);
        String root = request.render(action.root());
        String file = request.render(action.file());
        String top =
                file.startsWith(root + "/")
                        ? root
                        : request.render(action.directory()).replaceFirst("/\\z", "");
        Function<FileTree, Decision> walk =
                files ->
                        DirectoryWalk.decide(facts, files, root, top, file.substring(top.length()));
        Decision immediate = SiteFiles.withoutWaiting(top, walk);
        if (immediate != null) {
            return carryOut(immediate, request);
        }
        return request.await(
                () -> walk.apply(new SiteFiles(top)),
                new Decision.Refuse(503, "too many files are being looked up"),
                decision -> carryOut(decision, request));
    }

    private static Request facts(SiteAction.CheckHtaccess action, SiteRequest request) {
        HttpHead head = request.head();
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < head.fieldCount(); i++) {
            fields.merge(
                    head.name(i).toLowerCase(Locale.ROOT), head.value(i), (a, b) -> a + ", " + b);
        }
        return new Request(
                head.method(),
                request.render(action.requestLine()),
                request.uri(),
                head.query(),
                fields,
                IpAddress.parse(request.render(action.client())),
                request.render(action.scheme()).equals("https"),
                request.has(FINAL)
                        ? Request.Round.FINAL
                        : request.has(INTERNAL) ? Request.Round.REDIRECTED : Request.Round.FIRST);
    }

    private static Verdict carryOut(Decision decision, SiteRequest request) {
        return switch (decision) {
            case Decision.Proceed(Map<String, String> fields) -> {
                fields.forEach(request::addField);
                yield Verdict.Plain.CONTINUE;
            }
            case Decision.Refuse(int status, String reason) -> {
                request.logError("access forbidden by " + reason.replaceAll("\\p{Cntrl}", "?"));
                yield request.fail(status);
            }
            case Decision.Redirect(int status, String location) -> {
                request.addField("Location", location.replaceAll("\\p{Cntrl}", ""));
                yield request.fail(status);
            }
            case Decision.Script(String path, String query, boolean isFinal) -> {
                if (isFinal) {
                    request.set(FINAL, "1");
                }
                yield request.redirect(path, query);
            }
        };
    }
}

package io.aplomb.formats.nginx.compile;

import io.aplomb.formats.haproxy.compile.FileResolver;
import io.aplomb.formats.text.Refusal;
import io.aplomb.formats.text.Word;

/** Locations that would have nginx look for files. One file can be an answer; a folder cannot. */
record FileAnswers(FileResolver files, Answers answers, Findings findings) {

    void write(Location location, Guard guard) throws Refusal {
        Word at = location.at();
        String path = ErrorPages.fileOf(location.level(), location.pattern()).orElse("");
        if (path.isEmpty() || Access.admitsNobody(location.level())) {
            answers.page(guard, at, 404);
        } else if (location.kind() == Location.Kind.EXACT
                && files.kind(path) == FileResolver.Kind.ABSENT) {
            findings.notice(at, "there is no file %s: the answer is 404".formatted(path));
            answers.page(guard, at, 404);
        } else if (location.kind() == Location.Kind.EXACT) {
            answers.file(guard, at, path);
        } else if (onlyRewrites(location)) {
            findings.notice(at, "no files are served: what is not rewritten here gets 404");
            answers.page(guard, at, 404);
        } else {
            throw findings.refuse(at, "folders of files are not served", advice(location));
        }
    }

    private static boolean onlyRewrites(Location location) {
        return !location.level().own().isEmpty()
                && location.level().own().stream()
                        .allMatch(each -> each.is("rewrite") && !each.text(2).equals("break"));
    }

    private static String advice(Location location) {
        return location.pattern().contains("acme-challenge")
                ? "run 'certbot --standalone --http-01-port 8402' and write: proxy_pass http://127.0.0.1:8402;"
                : "keep a web server for them and write: proxy_pass http://THERE;";
    }
}

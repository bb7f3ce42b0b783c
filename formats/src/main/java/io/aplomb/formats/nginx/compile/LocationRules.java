package io.aplomb.formats.nginx.compile;

import io.aplomb.formats.haproxy.value.SizeValue;
import io.aplomb.formats.nginx.syntax.Directive;
import io.aplomb.formats.text.Refusal;
import io.aplomb.formats.text.Word;
import java.util.ArrayList;
import java.util.List;

/** What a location lets in, and the headers it adds to what goes out. */
final class LocationRules {

    private static final long DEFAULT_BODY_BYTES = 1 << 20;

    /** Answers that get the headers of {@code add_header} without {@code always}. */
    private static final String[] GOOD = {
        "status", "200", "201", "204", "206", "301", "302", "303", "304", "307", "308"
    };

    private final SectionDraft rules;
    private final Answers answers;
    private final Findings findings;

    LocationRules(SectionDraft rules, Answers answers, Findings findings) {
        this.rules = rules;
        this.answers = answers;
        this.findings = findings;
    }

    /** What nginx looks at before it rewrites anything. */
    void size(Location location, Guard guard) throws Refusal {
        Level level = location.level();
        long bytes = level.bytes("client_max_body_size", DEFAULT_BODY_BYTES, findings);
        if (bytes > 0) {
            answers.page(
                    guard.and("req.hdr_val(content-length)", "gt", "" + bytes), location.at(), 413);
            // For bodies that do not tell their length.
            if (bytes <= SizeValue.MAX) {
                rules.add(guard, location.at(), "http-request", "set-max-body", "" + bytes);
            }
        }
    }

    /** {@code add_header}. */
    void headers(Level level, Guard guard, Text text) {
        for (Directive header : level.all("add_header")) {
            findings.each(() -> header(header, guard, text));
        }
    }

    /** {@code allow} and {@code deny}: the first that fits decides. */
    void access(Level level, Guard guard) {
        List<Directive> lines = new ArrayList<>();
        for (Level at = level; at != null && lines.isEmpty(); at = at.outer()) {
            at.own().stream()
                    .filter(each -> each.is("allow") || each.is("deny"))
                    .forEach(lines::add);
        }
        Guard open = guard;
        for (Directive line : lines) {
            Word address = line.at(0);
            boolean all = address.is("all");
            // Leading zeros mean nothing to nginx, and octal to an ACL.
            String network = address.text().replaceAll("(?<![^.])0+(?=[0-9])", "");
            if (line.is("deny")) {
                answers.page(all ? open : open.and("src", network), address, 403);
            } else if (all) {
                return;
            } else {
                open = open.andNot("src", network);
            }
        }
    }

    private void header(Directive header, Guard guard, Text text) throws Refusal {
        boolean always = header.text(2).equals("always");
        Word value = header.at(1);
        rules.add(
                always ? guard : guard.and(GOOD),
                value,
                "http-after-response",
                "add-header",
                header.text(0),
                text.formatAfterwards(value));
    }
}

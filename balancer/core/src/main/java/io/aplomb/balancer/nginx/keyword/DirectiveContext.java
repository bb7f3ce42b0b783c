package io.aplomb.balancer.nginx.keyword;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** Kind of block in which a directive can appear. */
enum DirectiveContext {
    MAIN('m', "outside of all blocks"),
    EVENTS('e', "events"),
    HTTP('h', "http"),
    SERVER('s', "server"),
    LOCATION('l', "location"),
    IF('i', "if"),
    LIMIT_EXCEPT('x', "limit_except"),
    UPSTREAM('u', "upstream"),
    STREAM('t', "stream"),
    STREAM_SERVER('v', "server of stream"),
    STREAM_UPSTREAM('w', "upstream of stream");

    private final char letter;
    private final String title;

    DirectiveContext(char letter, String title) {
        this.letter = letter;
        this.title = title;
    }

    String title() {
        return title;
    }

    static Set<DirectiveContext> of(String letters) {
        Set<DirectiveContext> contexts = EnumSet.noneOf(DirectiveContext.class);
        Arrays.stream(values())
                .filter(context -> letters.indexOf(context.letter) >= 0)
                .forEach(contexts::add);
        return contexts;
    }

    /**
     * Returns the context of a block's contents, or an empty set if the contents are not
     * directives.
     */
    static Set<DirectiveContext> inside(String block, Set<DirectiveContext> outside) {
        boolean stream = outside.contains(STREAM);
        return switch (block) {
            case "events" -> EnumSet.of(EVENTS);
            case "http" -> EnumSet.of(HTTP);
            case "stream" -> EnumSet.of(STREAM);
            case "server" -> EnumSet.of(stream ? STREAM_SERVER : SERVER);
            case "upstream" -> EnumSet.of(stream ? STREAM_UPSTREAM : UPSTREAM);
            case "location" -> EnumSet.of(LOCATION);
            case "if" -> EnumSet.of(IF);
            case "limit_except" -> EnumSet.of(LIMIT_EXCEPT);
            default -> EnumSet.noneOf(DirectiveContext.class);
        };
    }
}

package io.aplomb.platform.file;

import io.aplomb.platform.file.Shape.Count;
import io.aplomb.platform.file.Shape.Many;
import io.aplomb.platform.file.Shape.Named;
import io.aplomb.platform.file.Shape.Text;

/** The shapes of values that several parts of the {@link Grammar} use. */
final class CommonShapes {
    /** The longest name that the DNS allows (RFC 1035 section 2.3.4). */
    static final int HOST_BYTES = 253;

    static final Text NAME =
            new Text(
                    "[a-z][a-z0-9-]{0,23}",
                    "up to 24 lower-case letters, digits and '-', beginning with a letter");
    static final Text MACHINE =
            new Text("[A-Za-z0-9][A-Za-z0-9.-]{0,62}", "a host name, as uname -n prints it");
    static final Text HOST =
            new Text(
                    "[A-Za-z0-9][A-Za-z0-9.-]*",
                    "a domain name, such as www.example.org",
                    HOST_BYTES);
    static final Text ADDRESS = new Text("[0-9A-Fa-f:.]+", "an IP address");
    static final Text PREFIXED_ADDRESS =
            new Text(
                    "[0-9A-Fa-f:.]+(/[1-9][0-9]{0,2})?",
                    "an IP address, such as 192.0.2.100 or 192.0.2.100/24");
    static final Text PATH = new Text("(/[A-Za-z0-9_.+@-]+)+", "an absolute path without spaces");
    static final Text LOCAL_PATH = new Text(".+", "a path");
    static final Text PREFIX = new Text("/|(/[A-Za-z0-9_.~-]+)+/?", "a path, such as /master");
    static final Text PAGE = new Text("/[A-Za-z0-9_.~/-]*", "a path, such as /health");

    /** The origin form of RFC 9112 section 3.2.1. */
    static final Text TARGET =
            new Text(
                    "/([\\w.~!$&'()*+,;=:@/?-]|%[0-9A-Fa-f]{2}){0,500}",
                    "a path with an optional query, such as /health?full=1; percent-encode spaces, and other characters that a URL cannot have",
                    Text.URL_BYTES);

    static final Text WORD = new Text("[A-Za-z0-9_][A-Za-z0-9_.@-]{0,63}", "a name without spaces");
    static final Text VARIABLE = new Text("[A-Za-z_][A-Za-z0-9_]*", "letters, digits and '_'");
    static final Text MAIL = new Text("[A-Za-z0-9_.+-]+@[A-Za-z0-9.-]+", "a mail address");
    static final Text LINE = new Text(".*\\S.*", "one line of text", Text.LINE_BYTES);
    static final Text DATABASE_NAME =
            new Text("[a-z_][a-z0-9_]{0,31}", "up to 32 lower-case letters, digits and '_'");
    static final Count PORT = new Count(1, 65_535);
    static final Many MACHINES = new Many(MACHINE);
    static final Named ADDRESSES = new Named(MACHINE, ADDRESS);

    static final Text SIZE = new Text("[1-9][0-9]{0,5}[MG]", "a size, such as 512M or 2G");
    static final Text DURATION =
            new Text(
                    "[1-9][0-9]{0,7}s?|[1-9][0-9]{0,3}[mhd]", "a time, such as 90s, 10m, 2h or 7d");

    private CommonShapes() {}
}

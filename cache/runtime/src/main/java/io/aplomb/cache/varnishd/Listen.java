package io.aplomb.cache.varnishd;

import static java.util.Objects.requireNonNullElse;

import io.aplomb.base.Check;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The argument of one {@code -a}.
 *
 * @param endpoint the address as it was written
 * @param options the options of the balancer's {@code bind} line
 */
record Listen(String name, String endpoint, List<String> options) {
    private static final Pattern ARGUMENT =
            Pattern.compile("(?:([\\w-]+)=)?([^,\\s]+)((?:,[^,]+)*)");
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9a-fA-F:.]+]|[\\w.-]*)(?::(\\d{1,5}|http))?");

    /** Parses {@code [name=][address][:port][,PROTO][,user=U][,group=G][,mode=M][,crt=FILE]}. */
    static Listen parse(String text, int index) throws CommandException {
        Matcher match =
                ARGUMENT.matcher(
                        text.replaceFirst("^([^\\s,:]*) (\\d+)", "$1:$2")
                                .replaceFirst("^([0-9a-fA-F]*:[0-9a-fA-F:.]*) (\\d+)", "[$1]:$2"));
        if (!match.matches()
                || !(match.group(2).startsWith("/") || ADDRESS.matcher(match.group(2)).matches())) {
            throw new CommandException(
                    "-a "
                            + text
                            + ": expected [name=][address][:port][,PROTO] or the path of a socket");
        }
        List<String> options = new ArrayList<>();
        for (String option : match.group(3).split(",", -1)) {
            String[] pair = option.split("=", 2);
            switch (pair.length == 2 ? pair[0] + "=" : option) {
                case "", "HTTP", "HTTP/1" -> {}
                case "PROXY" -> options.add("accept-proxy");
                case "user=", "group=", "mode=" -> options.addAll(List.of(pair));
                case "crt=" ->
                        options.addAll(List.of("ssl", "crt", pair[1], "alpn", "h2,http/1.1"));
                default ->
                        throw new CommandException(
                                "-a "
                                        + text
                                        + ": unknown option '"
                                        + option
                                        + "'; there are HTTP, PROXY, user=, group=, mode= and crt=");
            }
        }
        Listen listen =
                new Listen(
                        requireNonNullElse(match.group(1), "a" + index),
                        match.group(2),
                        List.copyOf(options));
        if (!listen.isUnix() && listen.port() > 0xFFFF) {
            throw new CommandException(text + ": the highest port is 65535");
        }
        return listen;
    }

    /** Returns a copy with another port. */
    Listen withPort(int port) {
        return new Listen(name, host() + ":" + port, options);
    }

    InetSocketAddress socketAddress() {
        return host().isEmpty()
                ? new InetSocketAddress(port())
                : new InetSocketAddress(host(), port());
    }

    boolean isUnix() {
        return endpoint.startsWith("/");
    }

    /** Returns the host of a TCP address, which is empty for all interfaces. */
    String host() {
        return address().group(1);
    }

    int port() {
        String port = address().group(2);
        return port == null || port.equals("http") ? 80 : Integer.parseInt(port);
    }

    private Matcher address() {
        Matcher match = ADDRESS.matcher(endpoint);
        Check.argument(match.matches(), "not a TCP address");
        return match;
    }
}

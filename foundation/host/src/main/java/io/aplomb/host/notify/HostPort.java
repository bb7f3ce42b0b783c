package io.aplomb.host.notify;

/**
 * Address of a recipient's server, written as {@code HOST}, {@code HOST:PORT} or {@code
 * [IPV6]:PORT}.
 */
record HostPort(String host, int port) {
    private static final int MAX_PORT = 65_535;

    /**
     * Parses an address.
     *
     * @param defaultPort the port to use if the text has none
     * @throws UndeliveredException if the port is invalid
     */
    static HostPort parse(String text, int defaultPort) throws UndeliveredException {
        int colon = text.lastIndexOf(':');
        int close = text.lastIndexOf(']');
        boolean bracketed = text.startsWith("[") && close > 0;
        boolean bareIpv6 = !bracketed && text.indexOf(':') != colon;
        boolean withPort = colon > close && !bareIpv6;
        String host = withPort ? text.substring(0, colon) : text;
        return new HostPort(
                bracketed ? text.substring(1, close) : host,
                withPort ? port(text, text.substring(colon + 1)) : defaultPort);
    }

    private static int port(String text, String digits) throws UndeliveredException {
        try {
            int port = Integer.parseUnsignedInt(digits);
            if (port >= 1 && port <= MAX_PORT) {
                return port;
            }
        } catch (NumberFormatException invalid) {
            // reported below
        }
        throw new UndeliveredException(text + " is not a valid HOST[:PORT]", true);
    }
}

package io.aplomb.cluster.notify;

/** Where a recipient's server is: {@code HOST}, {@code HOST:PORT}, {@code [IPV6]:PORT}. */
record HostPort(String host, int port) {
    private static final int MAX_PORT = 65_535;

    /**
     * Reads one.
     *
     * @param usual the port where none is written
     * @throws Courier.UndeliveredException for what is none
     */
    static HostPort read(String text, int usual) throws Courier.UndeliveredException {
        int colon = text.lastIndexOf(':');
        int close = text.lastIndexOf(']');
        boolean bracketed = text.startsWith("[") && close > 0;
        boolean bareIpv6 = !bracketed && text.indexOf(':') != colon;
        boolean withPort = colon > close && !bareIpv6;
        String host = withPort ? text.substring(0, colon) : text;
        return new HostPort(
                bracketed ? text.substring(1, close) : host,
                withPort ? port(text, text.substring(colon + 1)) : usual);
    }

    private static int port(String text, String digits) throws Courier.UndeliveredException {
        try {
            int port = Integer.parseUnsignedInt(digits);
            if (port >= 1 && port <= MAX_PORT) {
                return port;
            }
        } catch (NumberFormatException none) {
            // told below
        }
        throw new Courier.UndeliveredException(text + " is no HOST[:PORT]", true);
    }
}

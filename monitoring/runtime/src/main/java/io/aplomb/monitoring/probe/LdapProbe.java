package io.aplomb.monitoring.probe;

import io.aplomb.linux.SystemError;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.util.Hashtable;
import java.util.List;
import java.util.Set;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;

/**
 * LDAP monitor: {@code ldap.monitor [-port n] [-basedn dn] [-filter f] [-attribute a -value v]}.
 * Without {@code -basedn}, an anonymous bind is sufficient.
 */
record LdapProbe(
        int port, int timeoutMs, String base, String filter, String attribute, String value) {

    private static final int LDAP = 389;
    private static final int MAX_ENTRIES = 1000;

    static Probe of(List<String> arguments) throws InvalidArgumentsException {
        ProbeArguments options =
                ProbeArguments.of(
                        arguments,
                        Set.of("port", "basedn", "filter", "attribute", "value", "timeout"),
                        Set.of("verbose"));
        LdapProbe probe =
                new LdapProbe(
                        options.port("port", LDAP),
                        options.timeoutMs("timeout", 30),
                        options.text("basedn").orElse(""),
                        options.text("filter").orElse("objectClass=*"),
                        options.text("attribute").orElse(""),
                        options.text("value").orElse(""));
        return hosts -> ParallelHostCheck.check(hosts, probe::checkHost);
    }

    // JNDI requires a Hashtable.
    @SuppressWarnings("JdkObsolete")
    private Hashtable<String, String> environment(String host) {
        Hashtable<String, String> environment = new Hashtable<>();
        String address = host.indexOf(':') < 0 ? host : "[" + host + "]";
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory");
        environment.put(Context.PROVIDER_URL, "ldap://%s:%d".formatted(address, port));
        environment.put("com.sun.jndi.ldap.connect.timeout", Integer.toString(timeoutMs));
        environment.put("com.sun.jndi.ldap.read.timeout", Integer.toString(timeoutMs));
        return environment;
    }

    private String checkHost(String host) throws IOException {
        try {
            DirContext directory = new InitialDirContext(environment(host));
            try {
                return base.isEmpty() ? "bind succeeded" : search(directory);
            } finally {
                directory.close();
            }
        } catch (NamingException failure) {
            Throwable cause = failure.getRootCause() == null ? failure : failure.getRootCause();
            throw new UnexpectedResponseException(SystemError.reason(cause));
        }
    }

    @SuppressWarnings("BanJNDI") // Entries are only read as text and never deserialized.
    private String search(DirContext directory) throws NamingException, IOException {
        SearchControls controls = new SearchControls();
        controls.setSearchScope(SearchControls.SUBTREE_SCOPE);
        controls.setCountLimit(MAX_ENTRIES);
        controls.setTimeLimit(timeoutMs);
        NamingEnumeration<SearchResult> found =
                directory.search(base, "(" + filter.replaceAll("^\\(|\\)$", "") + ")", controls);
        int entries = 0;
        while (entries < MAX_ENTRIES && found.hasMore()) {
            SearchResult entry = found.next();
            entries++;
            Attribute actual = entry.getAttributes().get(attribute);
            if (!attribute.isEmpty() && (actual == null || !actual.contains(value))) {
                throw new UnexpectedResponseException(
                        "%s has no %s=%s".formatted(entry.getName(), attribute, value));
            }
        }
        found.close();
        if (entries == 0) {
            throw new UnexpectedResponseException("no entries found under " + base);
        }
        return "%d entries".formatted(entries);
    }
}

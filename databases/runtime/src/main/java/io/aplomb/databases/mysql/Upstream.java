package io.aplomb.databases.mysql;

import io.aplomb.databases.server.Environment;
import java.io.IOException;

/** The way to another member's server. Immutable. */
record Upstream(String node, String address, int port, String password) {
    static Upstream of(Environment environment, String node) throws IOException {
        return new Upstream(
                node,
                environment.address(node),
                environment.settings().port(),
                Accounts.password(environment));
    }

    Session connect() throws IOException {
        return Session.remote(address, port, Accounts.REPLICATION, password);
    }

    @Override
    public String toString() {
        return node;
    }
}

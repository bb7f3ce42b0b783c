package io.aplomb.balancer.model;

import java.util.Map;
import java.util.Set;

/**
 * A {@code userlist} section. Passwords are stored as configured: crypt(3) hashes or insecure plain
 * text.
 */
public record UserList(String name, Map<String, User> users) {
    public UserList {
        users = Map.copyOf(users);
    }

    /** One user and the user's groups. */
    public record User(String name, String password, boolean clear, Set<String> groups) {
        public User {
            groups = Set.copyOf(groups);
        }
    }
}

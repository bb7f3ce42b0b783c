package io.aplomb.balancer.expr.facts;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The configuration's userlists (manual section 3.4). */
public interface UserLists {

    /**
     * Authenticates a user and returns the user's groups, which may be empty. Returns null if the
     * list or user is unknown or the password is wrong.
     */
    @Nullable Set<String> authenticate(String userList, String user, String password);
}

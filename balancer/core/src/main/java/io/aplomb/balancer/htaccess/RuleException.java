package io.aplomb.balancer.htaccess;

/** A rule that may restrict access, and cannot be interpreted. The message begins with its line. */
final class RuleException extends Exception {
    private static final long serialVersionUID = 1;

    RuleException(int line, String reason) {
        super(line + ": " + reason, null, false, false);
    }
}

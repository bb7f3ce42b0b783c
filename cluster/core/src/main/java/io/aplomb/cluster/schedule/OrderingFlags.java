package io.aplomb.cluster.schedule;

/** Bit flags that define the semantics of an ordering between two actions, "first" and "then". */
final class OrderingFlags {
    static final int NONE = 0;

    /** Orders the actions only if both are executed. */
    static final int ORDERED = 1;

    /** Applies only if "first" is not part of a live migration. */
    static final int APPLY_FIRST_NON_MIGRATABLE = 1 << 1;

    /** If "then" is required, "first" is required. */
    static final int THEN_NEEDS_FIRST = 1 << 2;

    /** If "first" is required, "then" is required. */
    static final int FIRST_IMPLIES_THEN = 1 << 3;

    /** Like THEN_NEEDS_FIRST, but only if "then" concerns the promoted role. */
    static final int PROMOTED_NEEDS_FIRST = 1 << 4;

    /** Like THEN_NEEDS_FIRST, and if one action cannot migrate, the migration is not runnable. */
    static final int THEN_NEEDS_FIRST_MIGRATABLE = 1 << 5;

    /** If "first" is not runnable, "then" is not runnable. */
    static final int FIRST_BLOCKS = 1 << 6;

    /** "Then" remains a pseudo-action of a migration only while "first" is runnable. */
    static final int PSEUDO_THEN = 1 << 7;

    /** Like FIRST_IMPLIES_THEN, but only on the node of "first". */
    static final int IMPLIES_THEN_ON_NODE = 1 << 8;

    /** If "first" must restart, "then" must restart. */
    static final int RESTART = 1 << 10;

    /** The actions run in any order, but not concurrently. */
    static final int SERIALIZE = 1 << 12;

    static final int SAME_NODE = 1 << 13;

    /** If "first" is in the graph, so is "then". */
    static final int THEN_IN_GRAPH = 1 << 14;

    /** If "then" is in the graph, so is "first". */
    static final int FIRST_IN_GRAPH = 1 << 15;

    /** An asymmetric ordering: "first" blocks "then" only if both are required. */
    static final int ASYMMETRIC = 1 << 16;

    /** Orders by node capacity; applies only if both actions are on the same node. */
    static final int LOAD = 1 << 17;

    /** One runnable "first" out of several is sufficient. */
    static final int ONE_OR_MORE = 1 << 18;

    static final int ANTI_COLOCATION = 1 << 19;

    /** Keeps the ordering in the graph even if "first" is not a visible action. */
    static final int PRESERVE = 1 << 20;

    /** If "then" is required, "first" is cancelled. */
    static final int THEN_CANCELS_FIRST = 1 << 21;

    private OrderingFlags() {}
}

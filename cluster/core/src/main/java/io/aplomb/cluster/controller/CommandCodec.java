package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.Cibs.element;

import io.aplomb.cluster.model.Element;
import org.jspecify.annotations.Nullable;

/** Binary codec for the commands and replies of the replicated log. Pure. */
public final class CommandCodec {
    private CommandCodec() {}

    private static final String SUBMITTED_AT = "given";

    /**
     * A log entry.
     *
     * @param atMs when the command was submitted, in milliseconds since the epoch; 0 if unknown
     */
    public record Entry(Command command, long atMs) {}

    /** Encodes a command without a timestamp. */
    public static byte[] encode(Command command) {
        return ElementCodec.encode(tree(command));
    }

    /**
     * Encodes a command for the log.
     *
     * @param atMs the submission time, in milliseconds since the epoch
     */
    public static byte[] encode(Command command, long atMs) {
        return ElementCodec.encode(tree(command).with(SUBMITTED_AT, number(atMs)));
    }

    /**
     * Decodes a log entry.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Entry decodeEntry(byte[] bytes) {
        Element tree = ElementCodec.decode(bytes);
        return new Entry(command(tree), Trees.number(tree, SUBMITTED_AT));
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Command decode(byte[] bytes) {
        return command(ElementCodec.decode(bytes));
    }

    /** Encodes a reply. */
    public static byte[] encode(Reply reply) {
        return ElementCodec.encode(
                switch (reply) {
                    case Reply.Accepted accepted ->
                            element("accepted", "version", accepted.version());
                    case Reply.Refused refused -> element("refused", "why", refused.reason());
                });
    }

    /**
     * Decodes a reply.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Reply decodeReply(byte[] bytes) {
        Element tree = ElementCodec.decode(bytes);
        return tree.is("accepted")
                ? new Reply.Accepted(Trees.text(tree, "version"))
                : new Reply.Refused(Trees.text(tree, "why"));
    }

    private static Element tree(Command command) {
        return switch (command) {
            case Command.ReplaceConfiguration it ->
                    optional(
                                    authored("replace", it.author(), it.comment(), it.atMs()),
                                    "expected",
                                    it.expectedVersion())
                            .withChild(it.configuration());
            case Command.ChangeMembership it -> {
                Element tree = element("members").withChild(Trees.ofMembership(it.membership()));
                Membership known = it.expected();
                yield known == null
                        ? tree
                        : tree.withChild(element("known").withChild(Trees.ofMembership(known)));
            }
            case Command.BecomeLeader it -> becomeLeader(it);
            case Command.NodeUp it ->
                    element(
                                    "up",
                                    "node",
                                    it.node(),
                                    "incarnation",
                                    it.incarnation(),
                                    "at",
                                    number(it.atMs()))
                            .withChild(Trees.ofPairs("attributes", it.attributes()));
            case Command.RevokeSession it ->
                    session("bar", it.node(), it.session())
                            .with("barred", Trees.flag(it.revoked()));
            case Command.NodeDown it ->
                    session("down", it.node(), it.session())
                            .with("clean", Trees.flag(it.clean()))
                            .with("cause", it.cause())
                            .with("at", number(it.atMs()));
            case Command.RequestShutdown it ->
                    element("leave", "node", it.node(), "at", number(it.atMs()));
            case Command.DispatchOperations it ->
                    element("orders", "term", number(it.term()))
                            .withChildren(it.requests().stream().map(Trees::ofPending).toList());
            case Command.RecordResults it ->
                    session("results", it.node(), it.session())
                            .with("first", number(it.first()))
                            .with("at", number(it.atMs()))
                            .withChildren(it.results().stream().map(Trees::ofResult).toList());
            case Command.ExpireOperation it ->
                    element("expire", "node", it.node(), "at", number(it.atMs()))
                            .withChild(Trees.ofRequest(it.request()));
            case Command.SetAttribute it ->
                    optional(
                            element("attribute", "node", it.node(), "name", it.name()),
                            "value",
                            it.value());
            case Command.CleanUp it -> cleanUp(it);
            case Command.ClearFailures it ->
                    element("clear", "resource", it.resource(), "node", it.node());
            case Command.ForgetResource it ->
                    element("forget", "node", it.node(), "resource", it.resource());
            case Command.RecordFencing it ->
                    element("fenced", "session", Long.toString(it.session()))
                            .withChild(Trees.ofFencing(it.fencing()));
            case Command.SetTicket it -> ticket(it);
            case Command.PutDocument it ->
                    authored("document", it.author(), it.comment(), it.atMs())
                            .with("name", it.name())
                            .with("content", it.content())
                            .with("expected", number(it.expectedVersion()));
            case Command.AlertsDelivered it -> AlertLogTrees.ofOffsets("told", it.offsets());
        };
    }

    private static Element becomeLeader(Command.BecomeLeader command) {
        Element tree = element("office", "node", command.node(), "term", number(command.term()));
        Membership initialMembers = command.initialMembers();
        return initialMembers == null ? tree : tree.withChild(Trees.ofMembership(initialMembers));
    }

    private static Element ticket(Command.SetTicket it) {
        return element("ticket", "ticket", it.ticket())
                .with("attribute", it.attribute())
                .with("value", it.value());
    }

    private static Element session(String name, String node, long session) {
        return element(name, "node", node, "session", number(session));
    }

    private static String number(long number) {
        return Long.toString(number);
    }

    private static Element cleanUp(Command.CleanUp it) {
        Element tree = element("cleanup", "history", Trees.flag(it.includeHistory()));
        tree = optional(tree, "resource", it.resource());
        tree = optional(tree, "node", it.node());
        return optional(tree, "operation", it.operation());
    }

    private static Element authored(String name, String author, String comment, long atMs) {
        return element(name, "author", author, "comment", comment, "at", number(atMs));
    }

    private static Element optional(Element tree, String name, @Nullable String value) {
        return value == null ? tree : tree.with(name, value);
    }

    private static Command command(Element tree) {
        String node = Trees.text(tree, "node");
        long atMs = Trees.number(tree, "at");
        return switch (tree.name()) {
            case "replace" ->
                    new Command.ReplaceConfiguration(
                            tree.childOrEmpty("configuration"),
                            tree.attribute("expected"),
                            Trees.text(tree, "author"),
                            Trees.text(tree, "comment"),
                            atMs);
            case "members" ->
                    new Command.ChangeMembership(
                            tree.child("known")
                                    .map(
                                            known ->
                                                    Trees.membership(
                                                            known.childOrEmpty("membership")))
                                    .orElse(null),
                            Trees.membership(tree.childOrEmpty("membership")));
            case "office" ->
                    new Command.BecomeLeader(
                            node,
                            Trees.number(tree, "term"),
                            tree.child("membership").map(Trees::membership).orElse(null));
            case "up" ->
                    new Command.NodeUp(
                            node,
                            Trees.text(tree, "incarnation"),
                            Trees.pairs(tree.childOrEmpty("attributes")),
                            atMs);
            case "bar" ->
                    new Command.RevokeSession(
                            node, Trees.number(tree, "session"), Trees.flag(tree, "barred"));
            case "down" ->
                    new Command.NodeDown(
                            node,
                            Trees.number(tree, "session"),
                            Trees.flag(tree, "clean"),
                            Trees.text(tree, "cause"),
                            atMs);
            case "leave" -> new Command.RequestShutdown(node, atMs);
            case "orders" ->
                    new Command.DispatchOperations(
                            Trees.number(tree, "term"),
                            tree.children("pending").stream().map(Trees::pending).toList());
            case "results" ->
                    new Command.RecordResults(
                            node,
                            Trees.number(tree, "session"),
                            Trees.number(tree, "first"),
                            tree.children("result").stream().map(Trees::result).toList(),
                            atMs);
            case "expire" ->
                    new Command.ExpireOperation(
                            node, Trees.request(tree.childOrEmpty("order")), atMs);
            default -> smallCommand(tree, node, atMs);
        };
    }

    private static Command smallCommand(Element tree, String node, long atMs) {
        return switch (tree.name()) {
            case "attribute" ->
                    new Command.SetAttribute(
                            node, Trees.text(tree, "name"), tree.attribute("value"));
            case "cleanup" ->
                    new Command.CleanUp(
                            tree.attribute("resource"),
                            tree.attribute("node"),
                            tree.attribute("operation"),
                            Trees.flag(tree, "history"));
            case "clear" -> new Command.ClearFailures(Trees.text(tree, "resource"), node);
            case "forget" -> new Command.ForgetResource(node, Trees.text(tree, "resource"));
            case "fenced" ->
                    new Command.RecordFencing(
                            Trees.fencing(tree.childOrEmpty("fencing")),
                            Long.parseLong(tree.attribute("session", "-1")));
            case "told" -> new Command.AlertsDelivered(AlertLogTrees.offsets(tree));
            case "ticket" ->
                    new Command.SetTicket(
                            Trees.text(tree, "ticket"),
                            Trees.text(tree, "attribute"),
                            Trees.text(tree, "value"));
            case "document" ->
                    new Command.PutDocument(
                            Trees.text(tree, "name"),
                            Trees.text(tree, "content"),
                            Trees.number(tree, "expected"),
                            Trees.text(tree, "author"),
                            Trees.text(tree, "comment"),
                            atMs);
            default -> throw new IllegalArgumentException("unknown command '" + tree.name() + "'");
        };
    }
}

package io.aplomb.cluster.controller;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.controller.proto.CommandProto;
import io.aplomb.cluster.document.DocumentCodec;

/**
 * Protobuf codec for the commands and replies of the replicated log ({@code command.proto}). Pure.
 *
 * <p>A new command needs a message and a member of {@code Entry.command} in the schema, a case in
 * both switches, and a {@code write} and a {@code read} method here. A new field needs a line in
 * the schema and in those two methods.
 */
public final class CommandCodec {
    private CommandCodec() {}

    /**
     * A log entry.
     *
     * @param atMs when the command was submitted, in milliseconds since the epoch; 0 if unknown
     */
    public record Entry(Command command, long atMs) {}

    /** Encodes a command without a timestamp. */
    public static byte[] encode(Command command) {
        return encode(command, 0);
    }

    /**
     * Encodes a command for the log.
     *
     * @param atMs the submission time, in milliseconds since the epoch
     */
    public static byte[] encode(Command command, long atMs) {
        return entry(command)
                .setAtMs(atMs)
                .setRequiredVersion(command.requiredVersion())
                .build()
                .toByteArray();
    }

    /** Encodes a reply. */
    public static byte[] encode(Reply reply) {
        CommandProto.Reply.Builder out = CommandProto.Reply.newBuilder();
        switch (reply) {
            case Reply.Accepted it -> out.setAcceptedVersion(it.version());
            case Reply.Refused it -> out.setRefusedReason(it.reason());
        }
        return out.build().toByteArray();
    }

    /**
     * Decodes a log entry.
     *
     * @throws IllegalArgumentException if the bytes are malformed or the command is unknown
     */
    public static Entry decodeEntry(byte[] bytes) {
        return decodeEntry(RecordCodec.parse(CommandProto.Entry.parser(), bytes));
    }

    static Entry decodeEntry(CommandProto.Entry entry) {
        return new Entry(command(entry), entry.getAtMs());
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the bytes are malformed or the command is unknown
     */
    public static Command decode(byte[] bytes) {
        return decodeEntry(bytes).command();
    }

    /**
     * Decodes a reply.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static Reply decodeReply(byte[] bytes) {
        CommandProto.Reply reply = RecordCodec.parse(CommandProto.Reply.parser(), bytes);
        return switch (reply.getOutcomeCase()) {
            case ACCEPTED_VERSION -> new Reply.Accepted(reply.getAcceptedVersion());
            case REFUSED_REASON -> new Reply.Refused(reply.getRefusedReason());
            case OUTCOME_NOT_SET -> throw new IllegalArgumentException("unknown reply");
        };
    }

    private static CommandProto.Entry.Builder entry(Command command) {
        CommandProto.Entry.Builder out = CommandProto.Entry.newBuilder();
        return switch (command) {
            case Command.AnnounceVersions it -> out.setAnnounceVersions(write(it));
            case Command.ReplaceConfiguration it -> out.setReplaceConfiguration(write(it));
            case Command.ChangeMembership it -> out.setChangeMembership(write(it));
            case Command.BecomeLeader it -> out.setBecomeLeader(write(it));
            case Command.NodeUp it -> out.setNodeUp(write(it));
            case Command.ResumeSession it -> out.setResumeSession(write(it));
            case Command.SetLeaseTerms it -> out.setSetLeaseTerms(write(it));
            case Command.RevokeSession it -> out.setRevokeSession(write(it));
            case Command.NodeDown it -> out.setNodeDown(write(it));
            case Command.RequestShutdown it -> out.setRequestShutdown(write(it));
            case Command.DispatchOperations it -> out.setDispatchOperations(write(it));
            case Command.RecordResults it -> out.setRecordResults(write(it));
            case Command.ExpireOperation it -> out.setExpireOperation(write(it));
            case Command.SetAttribute it -> out.setSetAttribute(write(it));
            case Command.CleanUp it -> out.setCleanUp(write(it));
            case Command.ClearFailures it -> out.setClearFailures(write(it));
            case Command.ForgetResource it -> out.setForgetResource(write(it));
            case Command.BeginFencing it -> out.setBeginFencing(write(it));
            case Command.CancelFencing it -> out.setCancelFencing(write(it));
            case Command.RecordFencing it -> out.setRecordFencing(write(it));
            case Command.SetTicket it -> out.setSetTicket(write(it));
            case Command.ChangeDocument it -> out.setChangeDocument(write(it));
            case Command.SetSecret it -> out.setSetSecret(write(it));
            case Command.RemoveSecret it -> out.setRemoveSecret(it.name());
            case Command.SetResourceState it ->
                    out.setSetResourceState(ResourceStateCodec.write(it));
            case Command.AlertsDelivered it -> out.setAlertsDelivered(write(it));
        };
    }

    private static Command command(CommandProto.Entry entry) {
        return switch (entry.getCommandCase()) {
            case ANNOUNCE_VERSIONS -> read(entry.getAnnounceVersions());
            case REPLACE_CONFIGURATION -> read(entry.getReplaceConfiguration());
            case CHANGE_MEMBERSHIP -> read(entry.getChangeMembership());
            case BECOME_LEADER -> read(entry.getBecomeLeader());
            case NODE_UP -> read(entry.getNodeUp());
            case RESUME_SESSION -> read(entry.getResumeSession());
            case SET_LEASE_TERMS -> read(entry.getSetLeaseTerms());
            case REVOKE_SESSION -> read(entry.getRevokeSession());
            case NODE_DOWN -> read(entry.getNodeDown());
            case REQUEST_SHUTDOWN -> read(entry.getRequestShutdown());
            case DISPATCH_OPERATIONS -> read(entry.getDispatchOperations());
            case RECORD_RESULTS -> read(entry.getRecordResults());
            case EXPIRE_OPERATION -> read(entry.getExpireOperation());
            case SET_ATTRIBUTE -> read(entry.getSetAttribute());
            case CLEAN_UP -> read(entry.getCleanUp());
            case CLEAR_FAILURES -> read(entry.getClearFailures());
            case FORGET_RESOURCE -> read(entry.getForgetResource());
            case BEGIN_FENCING -> read(entry.getBeginFencing());
            case CANCEL_FENCING -> read(entry.getCancelFencing());
            case RECORD_FENCING -> read(entry.getRecordFencing());
            case SET_TICKET -> read(entry.getSetTicket());
            case CHANGE_DOCUMENT -> read(entry.getChangeDocument());
            case SET_SECRET -> read(entry.getSetSecret());
            case REMOVE_SECRET -> new Command.RemoveSecret(entry.getRemoveSecret());
            case SET_RESOURCE_STATE -> ResourceStateCodec.readCommand(entry.getSetResourceState());
            case ALERTS_DELIVERED -> read(entry.getAlertsDelivered());
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("unknown command");
        };
    }

    private static CommandProto.AnnounceVersions write(Command.AnnounceVersions it) {
        return CommandProto.AnnounceVersions.newBuilder()
                .setNode(it.node())
                .setSupported(RecordCodec.write(it.supported()))
                .build();
    }

    private static Command.AnnounceVersions read(CommandProto.AnnounceVersions it) {
        return new Command.AnnounceVersions(it.getNode(), RecordCodec.read(it.getSupported()));
    }

    private static CommandProto.ReplaceConfiguration write(Command.ReplaceConfiguration it) {
        CommandProto.ReplaceConfiguration.Builder out =
                CommandProto.ReplaceConfiguration.newBuilder()
                        .setConfiguration(ElementCodec.write(it.configuration()))
                        .setAuthor(it.author())
                        .setComment(it.comment())
                        .setAtMs(it.atMs());
        if (it.expectedVersion() != null) {
            out.setExpectedVersion(it.expectedVersion());
        }
        return out.build();
    }

    private static Command.ReplaceConfiguration read(CommandProto.ReplaceConfiguration it) {
        return new Command.ReplaceConfiguration(
                ElementCodec.read(it.getConfiguration()),
                it.hasExpectedVersion() ? it.getExpectedVersion() : null,
                it.getAuthor(),
                it.getComment(),
                it.getAtMs());
    }

    private static CommandProto.ChangeMembership write(Command.ChangeMembership it) {
        CommandProto.ChangeMembership.Builder out =
                CommandProto.ChangeMembership.newBuilder()
                        .setMembership(MembershipCodec.write(it.membership()));
        if (it.expected() != null) {
            out.setExpected(MembershipCodec.write(it.expected()));
        }
        return out.build();
    }

    private static Command.ChangeMembership read(CommandProto.ChangeMembership it) {
        return new Command.ChangeMembership(
                it.hasExpected() ? MembershipCodec.read(it.getExpected()) : null,
                MembershipCodec.read(it.getMembership()));
    }

    private static CommandProto.BecomeLeader write(Command.BecomeLeader it) {
        CommandProto.BecomeLeader.Builder out =
                CommandProto.BecomeLeader.newBuilder().setNode(it.node()).setTerm(it.term());
        if (it.initialMembers() != null) {
            out.setInitialMembers(MembershipCodec.write(it.initialMembers()));
        }
        return out.build();
    }

    private static Command.BecomeLeader read(CommandProto.BecomeLeader it) {
        return new Command.BecomeLeader(
                it.getNode(),
                it.getTerm(),
                it.hasInitialMembers() ? MembershipCodec.read(it.getInitialMembers()) : null);
    }

    private static CommandProto.NodeUp write(Command.NodeUp it) {
        return CommandProto.NodeUp.newBuilder()
                .setNode(it.node())
                .setIncarnation(it.incarnation())
                .addAllAttributes(RecordCodec.writePairs(it.attributes()))
                .setAtMs(it.atMs())
                .build();
    }

    private static Command.NodeUp read(CommandProto.NodeUp it) {
        return new Command.NodeUp(
                it.getNode(),
                it.getIncarnation(),
                RecordCodec.readPairs(it.getAttributesList()),
                it.getAtMs());
    }

    private static CommandProto.ResumeSession write(Command.ResumeSession it) {
        return CommandProto.ResumeSession.newBuilder()
                .setNode(it.node())
                .setId(it.id())
                .setIncarnation(it.incarnation())
                .build();
    }

    private static Command.ResumeSession read(CommandProto.ResumeSession it) {
        return new Command.ResumeSession(it.getNode(), it.getId(), it.getIncarnation());
    }

    private static CommandProto.SetLeaseTerms write(Command.SetLeaseTerms it) {
        return CommandProto.SetLeaseTerms.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .setExpectedVersion(it.expectedVersion())
                .setTerms(RecordCodec.write(it.terms()))
                .build();
    }

    private static Command.SetLeaseTerms read(CommandProto.SetLeaseTerms it) {
        return new Command.SetLeaseTerms(
                it.getNode(),
                it.getSession(),
                it.getExpectedVersion(),
                RecordCodec.read(it.getTerms()));
    }

    private static CommandProto.RevokeSession write(Command.RevokeSession it) {
        return CommandProto.RevokeSession.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .setRevoked(it.revoked())
                .build();
    }

    private static Command.RevokeSession read(CommandProto.RevokeSession it) {
        return new Command.RevokeSession(it.getNode(), it.getSession(), it.getRevoked());
    }

    private static CommandProto.NodeDown write(Command.NodeDown it) {
        return CommandProto.NodeDown.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .setClean(it.clean())
                .setCause(it.cause())
                .setRevocation(it.revocation())
                .setAtMs(it.atMs())
                .build();
    }

    private static Command.NodeDown read(CommandProto.NodeDown it) {
        return new Command.NodeDown(
                it.getNode(),
                it.getSession(),
                it.getClean(),
                it.getCause(),
                it.getAtMs(),
                it.getRevocation());
    }

    private static CommandProto.RequestShutdown write(Command.RequestShutdown it) {
        return CommandProto.RequestShutdown.newBuilder()
                .setNode(it.node())
                .setAtMs(it.atMs())
                .build();
    }

    private static Command.RequestShutdown read(CommandProto.RequestShutdown it) {
        return new Command.RequestShutdown(it.getNode(), it.getAtMs());
    }

    private static CommandProto.DispatchOperations write(Command.DispatchOperations it) {
        return CommandProto.DispatchOperations.newBuilder()
                .setTerm(it.term())
                .addAllRequests(it.requests().stream().map(RecordCodec::write).toList())
                .build();
    }

    private static Command.DispatchOperations read(CommandProto.DispatchOperations it) {
        return new Command.DispatchOperations(
                it.getTerm(), it.getRequestsList().stream().map(RecordCodec::read).toList());
    }

    private static CommandProto.RecordResults write(Command.RecordResults it) {
        return CommandProto.RecordResults.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .setFirst(it.first())
                .addAllResults(it.results().stream().map(RecordCodec::write).toList())
                .setAtMs(it.atMs())
                .build();
    }

    private static Command.RecordResults read(CommandProto.RecordResults it) {
        return new Command.RecordResults(
                it.getNode(),
                it.getSession(),
                it.getFirst(),
                it.getResultsList().stream().map(RecordCodec::read).toList(),
                it.getAtMs());
    }

    private static CommandProto.ExpireOperation write(Command.ExpireOperation it) {
        return CommandProto.ExpireOperation.newBuilder()
                .setNode(it.node())
                .setRequest(RecordCodec.write(it.request()))
                .setAtMs(it.atMs())
                .build();
    }

    private static Command.ExpireOperation read(CommandProto.ExpireOperation it) {
        return new Command.ExpireOperation(
                it.getNode(), RecordCodec.read(it.getRequest()), it.getAtMs());
    }

    private static CommandProto.SetAttribute write(Command.SetAttribute it) {
        CommandProto.SetAttribute.Builder out =
                CommandProto.SetAttribute.newBuilder().setNode(it.node()).setName(it.name());
        if (it.value() != null) {
            out.setValue(it.value());
        }
        return out.build();
    }

    private static Command.SetAttribute read(CommandProto.SetAttribute it) {
        return new Command.SetAttribute(
                it.getNode(), it.getName(), it.hasValue() ? it.getValue() : null);
    }

    private static CommandProto.CleanUp write(Command.CleanUp it) {
        CommandProto.CleanUp.Builder out =
                CommandProto.CleanUp.newBuilder().setIncludeHistory(it.includeHistory());
        if (it.resource() != null) {
            out.setResource(it.resource());
        }
        if (it.node() != null) {
            out.setNode(it.node());
        }
        if (it.operation() != null) {
            out.setOperation(it.operation());
        }
        return out.build();
    }

    private static Command.CleanUp read(CommandProto.CleanUp it) {
        return new Command.CleanUp(
                it.hasResource() ? it.getResource() : null,
                it.hasNode() ? it.getNode() : null,
                it.hasOperation() ? it.getOperation() : null,
                it.getIncludeHistory());
    }

    private static CommandProto.ClearFailures write(Command.ClearFailures it) {
        return CommandProto.ClearFailures.newBuilder()
                .setResource(it.resource())
                .setNode(it.node())
                .build();
    }

    private static Command.ClearFailures read(CommandProto.ClearFailures it) {
        return new Command.ClearFailures(it.getResource(), it.getNode());
    }

    private static CommandProto.ForgetResource write(Command.ForgetResource it) {
        return CommandProto.ForgetResource.newBuilder()
                .setNode(it.node())
                .setResource(it.resource())
                .build();
    }

    private static Command.ForgetResource read(CommandProto.ForgetResource it) {
        return new Command.ForgetResource(it.getNode(), it.getResource());
    }

    private static CommandProto.BeginFencing write(Command.BeginFencing it) {
        return CommandProto.BeginFencing.newBuilder()
                .setNode(it.node())
                .setSession(it.session())
                .build();
    }

    private static Command.BeginFencing read(CommandProto.BeginFencing it) {
        return new Command.BeginFencing(it.getNode(), it.getSession());
    }

    private static CommandProto.CancelFencing write(Command.CancelFencing it) {
        return CommandProto.CancelFencing.newBuilder().setNode(it.node()).build();
    }

    private static Command.CancelFencing read(CommandProto.CancelFencing it) {
        return new Command.CancelFencing(it.getNode());
    }

    private static CommandProto.RecordFencing write(Command.RecordFencing it) {
        return CommandProto.RecordFencing.newBuilder()
                .setFencing(RecordCodec.write(it.fencing()))
                .setSession(it.session())
                .build();
    }

    private static Command.RecordFencing read(CommandProto.RecordFencing it) {
        return new Command.RecordFencing(RecordCodec.read(it.getFencing()), it.getSession());
    }

    private static CommandProto.SetTicket write(Command.SetTicket it) {
        return CommandProto.SetTicket.newBuilder()
                .setTicket(it.ticket())
                .setAttribute(it.attribute())
                .setValue(it.value())
                .build();
    }

    private static Command.SetTicket read(CommandProto.SetTicket it) {
        return new Command.SetTicket(it.getTicket(), it.getAttribute(), it.getValue());
    }

    private static CommandProto.ChangeDocument write(Command.ChangeDocument it) {
        return CommandProto.ChangeDocument.newBuilder()
                .setName(it.name())
                .setCommand(ByteString.copyFrom(DocumentCodec.encode(it.command())))
                .build();
    }

    private static Command.ChangeDocument read(CommandProto.ChangeDocument it) {
        return new Command.ChangeDocument(
                it.getName(), DocumentCodec.decodeCommand(it.getCommand().toByteArray()));
    }

    private static CommandProto.SetSecret write(Command.SetSecret it) {
        CommandProto.SetSecret.Builder out =
                CommandProto.SetSecret.newBuilder()
                        .setSecret(RecordCodec.write(it.name(), it.secret()));
        if (it.expected() != null) {
            out.setExpected(it.expected());
        }
        return out.build();
    }

    private static Command.SetSecret read(CommandProto.SetSecret it) {
        return new Command.SetSecret(
                it.getSecret().getName(),
                RecordCodec.read(it.getSecret()),
                it.hasExpected() ? it.getExpected() : null);
    }

    private static CommandProto.AlertsDelivered write(Command.AlertsDelivered it) {
        return CommandProto.AlertsDelivered.newBuilder()
                .addAllOffsets(RecordCodec.writeOffsets(it.offsets()))
                .build();
    }

    private static Command.AlertsDelivered read(CommandProto.AlertsDelivered it) {
        return new Command.AlertsDelivered(RecordCodec.readOffsets(it.getOffsetsList()));
    }
}

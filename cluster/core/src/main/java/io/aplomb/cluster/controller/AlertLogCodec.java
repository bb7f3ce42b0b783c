package io.aplomb.cluster.controller;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.AlertEvent.ActiveResource;
import io.aplomb.cluster.alert.AlertLog;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.Incident;
import io.aplomb.cluster.controller.proto.AlertProto;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the alert log ({@code alert.proto}). Pure. */
final class AlertLogCodec {
    private AlertLogCodec() {}

    static AlertProto.AlertLog write(AlertLog it) {
        return AlertProto.AlertLog.newBuilder()
                .setLast(it.last())
                .setClockMs(it.clockMs())
                .addAllPending(it.pending().stream().map(AlertLogCodec::write).toList())
                .addAllOpen(it.open().stream().map(AlertLogCodec::write).toList())
                .addAllDelivered(RecordCodec.writeOffsets(it.withDelivered()))
                .build();
    }

    static AlertLog read(AlertProto.AlertLog it) {
        return new AlertLog(
                it.getLast(),
                it.getClockMs(),
                it.getPendingList().stream().map(AlertLogCodec::read).toList(),
                it.getOpenList().stream().map(AlertLogCodec::read).toList(),
                RecordCodec.readOffsets(it.getDeliveredList()));
    }

    private static AlertProto.AlertRecord write(AlertRecord it) {
        return AlertProto.AlertRecord.newBuilder()
                .setNumber(it.number())
                .setAtMs(it.atMs())
                .setEvent(write(it.event()))
                .setIncident(it.incident())
                .build();
    }

    private static AlertRecord read(AlertProto.AlertRecord it) {
        return new AlertRecord(it.getNumber(), it.getAtMs(), read(it.getEvent()), it.getIncident());
    }

    private static AlertProto.AlertEvent write(AlertEvent event) {
        AlertProto.AlertEvent.Builder out = AlertProto.AlertEvent.newBuilder();
        switch (event) {
            case AlertEvent.NodeChanged it -> out.setNodeChanged(write(it));
            case AlertEvent.Fenced it -> out.setFenced(write(it));
            case AlertEvent.OperationFinished it -> out.setOperationFinished(write(it));
            case AlertEvent.QuorumChanged it ->
                    throw new IllegalArgumentException("not replicated: " + it);
            case AlertEvent.ResourceNotice it ->
                    out.setResourceNotice(ResourceStateCodec.write(it));
            case AlertEvent.AttributeChanged it -> out.setAttributeChanged(write(it));
            case AlertEvent.IncidentTransition it -> out.setIncidentTransition(write(it));
        }
        return out.build();
    }

    private static AlertEvent read(AlertProto.AlertEvent it) {
        return switch (it.getEventCase()) {
            case NODE_CHANGED -> read(it.getNodeChanged());
            case FENCED -> read(it.getFenced());
            case OPERATION_FINISHED -> read(it.getOperationFinished());
            case RESOURCE_NOTICE -> ResourceStateCodec.read(it.getResourceNotice());
            case ATTRIBUTE_CHANGED -> read(it.getAttributeChanged());
            case INCIDENT_TRANSITION -> read(it.getIncidentTransition());
            case EVENT_NOT_SET -> throw new IllegalArgumentException("unknown alert event");
        };
    }

    private static AlertProto.NodeChanged write(AlertEvent.NodeChanged it) {
        return AlertProto.NodeChanged.newBuilder()
                .setNode(it.node())
                .setNodeId(it.nodeId())
                .setOnline(it.online())
                .setCleanShutdown(it.cleanShutdown())
                .setCause(it.cause())
                .addAllExclusiveResources(writeSorted(it.exclusiveResources()))
                .build();
    }

    private static AlertEvent.NodeChanged read(AlertProto.NodeChanged it) {
        return new AlertEvent.NodeChanged(
                it.getNode(),
                it.getNodeId(),
                it.getOnline(),
                it.getCleanShutdown(),
                it.getCause(),
                readSet(it.getExclusiveResourcesList()));
    }

    private static AlertProto.Fenced write(AlertEvent.Fenced it) {
        return AlertProto.Fenced.newBuilder()
                .setTarget(it.target())
                .setAction(it.action())
                .setDevice(it.device())
                .setBy(it.by())
                .setSucceeded(it.succeeded())
                .setWasOnline(it.wasOnline())
                .setDetail(it.detail())
                .addAllExclusiveResources(writeSorted(it.exclusiveResources()))
                .build();
    }

    private static AlertEvent.Fenced read(AlertProto.Fenced it) {
        return new AlertEvent.Fenced(
                it.getTarget(),
                it.getAction(),
                it.getDevice(),
                it.getBy(),
                it.getSucceeded(),
                it.getWasOnline(),
                it.getDetail(),
                readSet(it.getExclusiveResourcesList()));
    }

    private static AlertProto.OperationFinished write(AlertEvent.OperationFinished it) {
        return AlertProto.OperationFinished.newBuilder()
                .setNode(it.node())
                .setResource(it.resource())
                .setOperation(it.operation())
                .setIntervalMs(it.intervalMs())
                .setRc(it.rc())
                .setStatus(it.status())
                .setTargetRc(it.targetRc())
                .setExecutedMs(it.executedMs())
                .setReason(it.reason())
                .build();
    }

    private static AlertEvent.OperationFinished read(AlertProto.OperationFinished it) {
        return new AlertEvent.OperationFinished(
                it.getNode(),
                it.getResource(),
                it.getOperation(),
                it.getIntervalMs(),
                it.getRc(),
                it.getStatus(),
                it.getTargetRc(),
                it.getExecutedMs(),
                it.getReason());
    }

    private static AlertProto.AttributeChanged write(AlertEvent.AttributeChanged it) {
        return AlertProto.AttributeChanged.newBuilder()
                .setNode(it.node())
                .setNodeId(it.nodeId())
                .setName(it.name())
                .setValue(it.value())
                .build();
    }

    private static AlertEvent.AttributeChanged read(AlertProto.AttributeChanged it) {
        return new AlertEvent.AttributeChanged(
                it.getNode(), it.getNodeId(), it.getName(), it.getValue());
    }

    private static AlertProto.IncidentTransition write(AlertEvent.IncidentTransition it) {
        return AlertProto.IncidentTransition.newBuilder()
                .setOutcome(write(it.outcome()))
                .setKind(write(it.kind()))
                .setSubject(it.subject())
                .setSinceMs(it.sinceMs())
                .build();
    }

    private static AlertEvent.IncidentTransition read(AlertProto.IncidentTransition it) {
        return new AlertEvent.IncidentTransition(
                read(it.getOutcome()), read(it.getKind()), it.getSubject(), it.getSinceMs());
    }

    private static AlertProto.Incident write(Incident it) {
        return AlertProto.Incident.newBuilder()
                .setId(it.id())
                .setKind(write(it.kind()))
                .setSubject(it.subject())
                .setOperation(it.operation())
                .setSinceMs(it.sinceMs())
                .addAllMissing(it.missing().stream().map(AlertLogCodec::write).toList())
                .setNodeIsBack(it.nodeIsBack())
                .build();
    }

    private static Incident read(AlertProto.Incident it) {
        return new Incident(
                it.getId(),
                read(it.getKind()),
                it.getSubject(),
                it.getOperation(),
                it.getSinceMs(),
                it.getMissingList().stream().map(AlertLogCodec::read).toList(),
                it.getNodeIsBack());
    }

    private static AlertProto.ActiveResource write(ActiveResource it) {
        return AlertProto.ActiveResource.newBuilder()
                .setResource(it.resource())
                .setPromoted(it.promoted())
                .build();
    }

    private static ActiveResource read(AlertProto.ActiveResource it) {
        return new ActiveResource(it.getResource(), it.getPromoted());
    }

    private static AlertProto.IncidentKind write(Incident.Kind it) {
        return switch (it) {
            case NODE -> AlertProto.IncidentKind.INCIDENT_KIND_NODE;
            case RESOURCE -> AlertProto.IncidentKind.INCIDENT_KIND_RESOURCE;
            case FENCING -> AlertProto.IncidentKind.INCIDENT_KIND_FENCING;
        };
    }

    private static Incident.Kind read(AlertProto.IncidentKind it) {
        return switch (it) {
            case INCIDENT_KIND_NODE -> Incident.Kind.NODE;
            case INCIDENT_KIND_RESOURCE -> Incident.Kind.RESOURCE;
            case INCIDENT_KIND_FENCING -> Incident.Kind.FENCING;
            case INCIDENT_KIND_UNSPECIFIED, UNRECOGNIZED ->
                    throw new IllegalArgumentException("unknown kind of incident");
        };
    }

    private static AlertProto.IncidentOutcome write(AlertEvent.IncidentOutcome it) {
        return switch (it) {
            case RESTORED -> AlertProto.IncidentOutcome.INCIDENT_OUTCOME_RESTORED;
            case RECOVERED -> AlertProto.IncidentOutcome.INCIDENT_OUTCOME_RECOVERED;
            case DROPPED -> AlertProto.IncidentOutcome.INCIDENT_OUTCOME_DROPPED;
        };
    }

    private static AlertEvent.IncidentOutcome read(AlertProto.IncidentOutcome it) {
        return switch (it) {
            case INCIDENT_OUTCOME_RESTORED -> AlertEvent.IncidentOutcome.RESTORED;
            case INCIDENT_OUTCOME_RECOVERED -> AlertEvent.IncidentOutcome.RECOVERED;
            case INCIDENT_OUTCOME_DROPPED -> AlertEvent.IncidentOutcome.DROPPED;
            case INCIDENT_OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                    throw new IllegalArgumentException("unknown outcome of an incident");
        };
    }

    /** Sorts the resources so that equal states encode to identical bytes. */
    private static List<AlertProto.ActiveResource> writeSorted(Set<ActiveResource> all) {
        return all.stream()
                .sorted(
                        Comparator.comparing(ActiveResource::resource)
                                .thenComparing(ActiveResource::promoted))
                .map(AlertLogCodec::write)
                .toList();
    }

    private static Set<ActiveResource> readSet(List<AlertProto.ActiveResource> all) {
        return all.stream().map(AlertLogCodec::read).collect(Collectors.toSet());
    }
}

package io.aplomb.cluster.controller;

import io.aplomb.cluster.alert.AlertEvent.ResourceNotice;
import io.aplomb.cluster.controller.proto.RecordProto;

/** The protobuf form of a {@link ResourceState}, in log entries and snapshots. */
final class ResourceStateCodec {
    private ResourceStateCodec() {}

    static RecordProto.ResourceState write(String resource, ResourceState it) {
        return RecordProto.ResourceState.newBuilder()
                .setResource(resource)
                .setVersion(it.version())
                .setValue(it.value())
                .setPrimary(it.primary())
                .setPrimaryServes(it.primaryServes())
                .addAllReplicas(it.replicas())
                .build();
    }

    static ResourceState read(RecordProto.ResourceState it) {
        return new ResourceState(
                it.getVersion(),
                it.getValue(),
                it.getPrimary(),
                it.getPrimaryServes(),
                it.getReplicasList());
    }

    static RecordProto.ResourceState write(Command.SetResourceState it) {
        return write(it.resource(), it.state()).toBuilder()
                .addAllNotices(it.notices().stream().map(ResourceStateCodec::write).toList())
                .build();
    }

    static Command.SetResourceState readCommand(RecordProto.ResourceState it) {
        return new Command.SetResourceState(
                it.getResource(),
                read(it),
                it.getNoticesList().stream().map(ResourceStateCodec::read).toList());
    }

    static RecordProto.ResourceNotice write(ResourceNotice it) {
        return RecordProto.ResourceNotice.newBuilder()
                .setResource(it.resource())
                .setNode(it.node())
                .setKind(it.kind())
                .setText(it.text())
                .build();
    }

    static ResourceNotice read(RecordProto.ResourceNotice it) {
        return new ResourceNotice(it.getResource(), it.getNode(), it.getKind(), it.getText());
    }
}

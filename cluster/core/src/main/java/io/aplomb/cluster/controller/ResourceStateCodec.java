package io.aplomb.cluster.controller;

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
}

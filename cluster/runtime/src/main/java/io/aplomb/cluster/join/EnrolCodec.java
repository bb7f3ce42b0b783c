package io.aplomb.cluster.join;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.join.proto.EnrolProto;
import io.aplomb.cluster.pki.AuthorityRotation.Step;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException.Code;
import java.io.IOException;
import java.util.Optional;

/** Protobuf codec for requests and replies ({@code enrol.proto}). */
final class EnrolCodec {
    private static final EnrolProto.Empty EMPTY = EnrolProto.Empty.getDefaultInstance();

    private EnrolCodec() {}

    /** Thrown for a well-formed request of a kind that this build does not know. */
    static final class UnknownRequestException extends IOException {
        private static final long serialVersionUID = 1;

        UnknownRequestException() {
            super("the other machine runs an older release, which does not know this request");
        }
    }

    static byte[] encode(EnrolRequest request) {
        EnrolProto.Request.Builder out = EnrolProto.Request.newBuilder();
        switch (request) {
            case EnrolRequest.Status _ -> out.setStatus(EMPTY);
            case EnrolRequest.NewKey it -> out.setNewKey(it.node());
            case EnrolRequest.Prepare it -> out.setPrepare(write(it));
            case EnrolRequest.Start _ -> out.setStart(EMPTY);
            case EnrolRequest.Stop _ -> out.setStop(EMPTY);
            case EnrolRequest.Enable it -> out.setEnable(it.on());
            case EnrolRequest.Destroy _ -> out.setDestroy(EMPTY);
            case EnrolRequest.Events _ -> out.setEvents(EMPTY);
            case EnrolRequest.StopResources _ -> out.setStopResources(EMPTY);
            case EnrolRequest.Invoke it -> out.setInvoke(write(it.call()));
            case EnrolRequest.Foreign it -> out.setForeign(write(it.call()));
            case EnrolRequest.Stream it -> out.setStream(write(it.call()));
            case EnrolRequest.Rotate it -> {
                ByteString authority = ByteString.copyFrom(it.authority());
                switch (it.step()) {
                    case TRUST -> out.setTrustAuthority(authority);
                    case SWITCH -> out.setSwitchAuthority(authority);
                    case RETIRE -> out.setRetireAuthorities(authority);
                }
            }
            case EnrolRequest.Join it -> out.setJoin(write(it));
            case EnrolRequest.Introduce it ->
                    out.setIntroduce(
                            EnrolProto.Introduce.newBuilder()
                                    .putAllHosts(it.hosts())
                                    .addAllReplaced(it.replaced()));
        }
        return out.build().toByteArray();
    }

    static byte[] encode(EnrolReply reply) {
        EnrolProto.Reply.Builder out = EnrolProto.Reply.newBuilder();
        switch (reply) {
            case EnrolReply.Status it -> out.setStatus(write(it));
            case EnrolReply.Key it -> out.setKey(ByteString.copyFrom(it.request()));
            case EnrolReply.Done _ -> out.setDone(EMPTY);
            case EnrolReply.Refused it -> out.setRefused(it.reason());
            case EnrolReply.Output it -> out.setOutput(write(it));
            case EnrolReply.Result it -> out.setResult(it.json());
            case EnrolReply.Failure it ->
                    out.setFailure(
                            EnrolProto.Failure.newBuilder()
                                    .setCode(it.code().name())
                                    .setMessage(it.message()));
        }
        return out.build().toByteArray();
    }

    static EnrolRequest request(byte[] encoded) throws IOException {
        EnrolProto.Request it = EnrolProto.Request.parseFrom(encoded);
        return switch (it.getBodyCase()) {
            case STATUS -> new EnrolRequest.Status();
            case NEW_KEY -> new EnrolRequest.NewKey(it.getNewKey());
            case PREPARE -> read(it.getPrepare());
            case START -> new EnrolRequest.Start();
            case STOP -> new EnrolRequest.Stop();
            case ENABLE -> new EnrolRequest.Enable(it.getEnable());
            case DESTROY -> new EnrolRequest.Destroy();
            case EVENTS -> new EnrolRequest.Events();
            case STOP_RESOURCES -> new EnrolRequest.StopResources();
            case INVOKE -> new EnrolRequest.Invoke(read(it.getInvoke()));
            case FOREIGN -> new EnrolRequest.Foreign(read(it.getForeign()));
            case STREAM -> new EnrolRequest.Stream(read(it.getStream()));
            case TRUST_AUTHORITY ->
                    new EnrolRequest.Rotate(Step.TRUST, it.getTrustAuthority().toByteArray());
            case SWITCH_AUTHORITY ->
                    new EnrolRequest.Rotate(Step.SWITCH, it.getSwitchAuthority().toByteArray());
            case RETIRE_AUTHORITIES ->
                    new EnrolRequest.Rotate(Step.RETIRE, it.getRetireAuthorities().toByteArray());
            case JOIN -> read(it.getJoin());
            case INTRODUCE ->
                    new EnrolRequest.Introduce(
                            it.getIntroduce().getHostsMap(), it.getIntroduce().getReplacedList());
            case BODY_NOT_SET -> throw new UnknownRequestException();
        };
    }

    static EnrolReply reply(byte[] encoded) throws IOException {
        EnrolProto.Reply it = EnrolProto.Reply.parseFrom(encoded);
        return switch (it.getBodyCase()) {
            case STATUS -> read(it.getStatus());
            case KEY -> new EnrolReply.Key(it.getKey().toByteArray());
            case DONE -> new EnrolReply.Done();
            case REFUSED -> new EnrolReply.Refused(it.getRefused());
            case OUTPUT -> read(it.getOutput());
            case RESULT -> new EnrolReply.Result(it.getResult());
            case FAILURE ->
                    new EnrolReply.Failure(
                            Code.named(it.getFailure().getCode()), it.getFailure().getMessage());
            case BODY_NOT_SET -> throw new IOException("unknown reply type");
        };
    }

    private static EnrolProto.Call write(Call it) {
        return EnrolProto.Call.newBuilder().setOperation(it.operation()).setJson(it.json()).build();
    }

    private static Call read(EnrolProto.Call it) {
        return new Call(it.getOperation(), it.getJson());
    }

    private static EnrolProto.Prepare write(EnrolRequest.Prepare it) {
        EnrolProto.Prepare.Builder out =
                EnrolProto.Prepare.newBuilder()
                        .setCertificate(ByteString.copyFrom(it.certificate()))
                        .setAuthority(ByteString.copyFrom(it.authority()))
                        .setMembership(ByteString.copyFrom(it.membership()))
                        .setClusterVersion(it.clusterVersion());
        it.authorityKey().map(ByteString::copyFrom).ifPresent(out::setAuthorityKey);
        it.rotation().forEach(each -> out.addRotation(ByteString.copyFrom(each)));
        return out.build();
    }

    private static EnrolRequest.Prepare read(EnrolProto.Prepare it) {
        return new EnrolRequest.Prepare(
                it.getCertificate().toByteArray(),
                it.getAuthority().toByteArray(),
                it.hasAuthorityKey()
                        ? Optional.of(it.getAuthorityKey().toByteArray())
                        : Optional.empty(),
                it.getRotationList().stream().map(ByteString::toByteArray).toList(),
                it.getMembership().toByteArray(),
                it.getClusterVersion());
    }

    private static EnrolProto.Join write(EnrolRequest.Join it) {
        return EnrolProto.Join.newBuilder()
                .setNode(it.node())
                .addAllAddresses(it.addresses())
                .setLinkPort(it.linkPort())
                .setStorePort(it.storePort())
                .build();
    }

    private static EnrolRequest.Join read(EnrolProto.Join it) {
        return new EnrolRequest.Join(
                it.getNode(), it.getAddressesList(), it.getLinkPort(), it.getStorePort());
    }

    private static EnrolProto.Status write(EnrolReply.Status it) {
        return EnrolProto.Status.newBuilder()
                .setHost(it.host())
                .setVersion(it.version())
                .setCluster(it.cluster())
                .setClusterId(it.clusterId())
                .setGeneration(it.generation())
                .setRunning(it.running())
                .setEnabled(it.enabled())
                .build();
    }

    private static EnrolReply.Status read(EnrolProto.Status it) {
        return new EnrolReply.Status(
                it.getHost(),
                it.getVersion(),
                it.getCluster(),
                it.getClusterId(),
                it.getGeneration(),
                it.getRunning(),
                it.getEnabled());
    }

    private static EnrolProto.Output write(EnrolReply.Output it) {
        return EnrolProto.Output.newBuilder()
                .setExit(it.exit())
                .setOutput(it.output())
                .setErrors(it.errors())
                .build();
    }

    private static EnrolReply.Output read(EnrolProto.Output it) {
        return new EnrolReply.Output(it.getExit(), it.getOutput(), it.getErrors());
    }
}

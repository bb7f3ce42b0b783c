package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.base.EnumMapping;
import io.aplomb.platform.plan.proto.RunProto;
import io.aplomb.platform.restore.RestoreGoal;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.platform.restore.RestoreState;
import io.aplomb.storage.backup.Moment;
import java.util.Optional;

/** The stored form of a {@link RestoreState}. */
final class RestoreCodec {
    private static final EnumMapping<RestoreState.Phase, RunProto.RestoreState.Phase> PHASES =
            new EnumMapping<>(RestoreState.Phase.class, RunProto.RestoreState.Phase.class);

    private RestoreCodec() {}

    static ByteString encode(RestoreState state) {
        RunProto.RestoreState.Builder out =
                RunProto.RestoreState.newBuilder()
                        .setPhase(PHASES.write(state.phase()))
                        .addAllStopped(state.stopped())
                        .addAllPages(state.pages())
                        .setLacksWrites(state.lacksWrites())
                        .setUndoing(state.undoing());
        state.goal().map(RestoreCodec::write).ifPresent(out::setGoal);
        state.before().map(RestoreCodec::write).ifPresent(out::setBefore);
        return out.build().toByteString();
    }

    private static RunProto.RestoreState.Goal write(RestoreGoal goal) {
        RestoreRequest request = goal.request();
        RunProto.RestoreState.Goal.Builder out =
                RunProto.RestoreState.Goal.newBuilder()
                        .setRequest(
                                RunProto.RestoreState.Request.newBuilder()
                                        .addAllApplications(request.applications())
                                        .setMoment(write(request.moment()))
                                        .setServer(request.server())
                                        .addAllKept(request.kept())
                                        .setUndo(request.undo()))
                        .addAllKeys(goal.keys().stream().map(RestoreCodec::write).toList());
        goal.database().map(RestoreCodec::write).ifPresent(out::setDatabase);
        goal.files().map(RestoreCodec::write).ifPresent(out::setFiles);
        goal.secrets().map(RestoreCodec::write).ifPresent(out::setSecrets);
        return out.build();
    }

    private static RunProto.RestoreState.Moment write(Moment moment) {
        return RunProto.RestoreState.Moment.newBuilder()
                .setJob(moment.job())
                .setBackup(moment.backup())
                .setTimeMs(moment.timeMs())
                .build();
    }

    static RestoreState decode(ByteString bytes) throws InvalidProtocolBufferException {
        if (bytes.isEmpty()) {
            return RestoreState.NONE;
        }
        RunProto.RestoreState in = RunProto.RestoreState.parseFrom(bytes);
        if (!PHASES.knows(in.getPhase())) {
            throw new InvalidProtocolBufferException("a later release has begun this restore");
        }
        return new RestoreState(
                PHASES.read(in.getPhase()),
                in.getStoppedList(),
                in.getPagesList(),
                in.hasGoal() ? Optional.of(read(in.getGoal())) : Optional.empty(),
                in.hasBefore() ? Optional.of(read(in.getBefore())) : Optional.empty(),
                in.getLacksWrites(),
                in.getUndoing());
    }

    private static RestoreGoal read(RunProto.RestoreState.Goal in) {
        RunProto.RestoreState.Request request = in.getRequest();
        return new RestoreGoal(
                new RestoreRequest(
                        request.getApplicationsList(),
                        read(request.getMoment()),
                        request.getServer(),
                        request.getKeptList(),
                        request.getUndo()),
                Optional.of(read(in.getDatabase())).filter(_ -> in.hasDatabase()),
                Optional.of(read(in.getFiles())).filter(_ -> in.hasFiles()),
                Optional.of(read(in.getSecrets())).filter(_ -> in.hasSecrets()),
                in.getKeysList().stream().map(RestoreCodec::read).toList());
    }

    private static Moment read(RunProto.RestoreState.Moment in) {
        return new Moment(in.getJob(), in.getBackup(), in.getTimeMs());
    }
}

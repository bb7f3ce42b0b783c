package io.aplomb.platform.plan;

import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.plan.proto.JournalProto;
import io.aplomb.platform.plan.proto.RunProto;
import java.util.Optional;
import java.util.OptionalInt;

/** The stored form of the steps that a {@link Rollback} or a {@link Backlog} can have. */
final class StepCodec {
    private StepCodec() {}

    static RunProto.Step write(Step step) {
        RunProto.Step.Builder out = RunProto.Step.newBuilder();
        switch (step) {
            case Step.Change(String description, ClusterChange.SetTiming it) ->
                    out.setDescription(description)
                            .setSetTiming(
                                    RunProto.Step.SetTiming.newBuilder()
                                            .setPrevious(it.previous())
                                            .setProfile(it.profile()));
            case Step.ConfigureNetwork it ->
                    out.setDescription(it.description())
                            .setConfigureNetwork(
                                    RunProto.Step.ConfigureNetwork.newBuilder()
                                            .setPrevious(
                                                    NetworkPolicyCodec.write(
                                                            it.previous().orElseThrow()))
                                            .setPolicy(NetworkPolicyCodec.write(it.policy())));
            case Step.Perform it -> out.setPerform(JournalCodec.write(it.operation()));
            case Step.Forget it ->
                    out.setDescription(it.description())
                            .setForget(JournalCodec.write(it.operation()));
            case Step.Configure it ->
                    out.setConfigure(
                            RunProto.Step.Configure.newBuilder()
                                    .setFile(it.file())
                                    .addAllMachines(it.machines())
                                    .setPrevious(it.previous())
                                    .setText(it.text()));
            case Step.Define it ->
                    out.setDescription(it.what()).setDefine(write(it.previous(), it.definition()));
            case Step.Delete it -> out.setDescription(it.what()).setDelete(write(it.definition()));
            case Step.Start it -> out.setStart(write(it.instance().definition()));
            case Step.Replace it ->
                    out.setReplace(
                            write(
                                    Optional.of(it.previous().definition()),
                                    it.instance().definition()));
            case Step.Retire it -> out.setRetire(write(it.instance().definition()));
            case Step.CreateAccount(String machine, Account it) ->
                    out.setMachine(machine)
                            .setCreateAccount(
                                    RunProto.Step.Account.newBuilder()
                                            .setName(it.name())
                                            .setId(it.id().orElseThrow())
                                            .setHasRange(it.hasRange()));
            case Step.Upload it -> out.setMachine(it.machine()).setUpload(write(it.artifact()));
            case Step.RunBuild(String machine, Build it) ->
                    out.setMachine(machine)
                            .setRunBuild(
                                    RunProto.Step.Build.newBuilder()
                                            .addAllMachines(it.machines())
                                            .setResult(write(it.result()))
                                            .setApplication(it.task().application())
                                            .putAllParameters(it.task().parameters()));
            default -> throw new IllegalArgumentException("no stored form: " + step.description());
        }
        return out.build();
    }

    static Step read(RunProto.Step it) {
        String description = it.getDescription();
        return switch (it.getKindCase()) {
            case SET_TIMING ->
                    new Step.Change(
                            description,
                            new ClusterChange.SetTiming(
                                    it.getSetTiming().getPrevious(),
                                    it.getSetTiming().getProfile()));
            case CONFIGURE_NETWORK ->
                    new Step.ConfigureNetwork(
                            description,
                            Optional.of(
                                    NetworkPolicyCodec.read(
                                            it.getConfigureNetwork().getPrevious())),
                            NetworkPolicyCodec.read(it.getConfigureNetwork().getPolicy()));
            case PERFORM -> new Step.Perform(read(it.getPerform()));
            case FORGET -> new Step.Forget(description, read(it.getForget()), Optional.empty());
            case CONFIGURE -> read(it.getConfigure());
            case DEFINE ->
                    new Step.Define(
                            description,
                            it.getDefine().hasPrevious()
                                    ? Optional.of(read(it.getDefine().getPrevious()))
                                    : Optional.empty(),
                            read(it.getDefine().getDefinition()));
            case DELETE -> new Step.Delete(description, read(it.getDelete()));
            case START -> new Step.Start(Instance.of(read(it.getStart())));
            case REPLACE ->
                    new Step.Replace(
                            Instance.of(read(it.getReplace().getPrevious())),
                            Instance.of(read(it.getReplace().getDefinition())));
            case RETIRE -> new Step.Retire(Instance.of(read(it.getRetire())));
            case CREATE_ACCOUNT ->
                    new Step.CreateAccount(
                            it.getMachine(),
                            new Account(
                                    it.getCreateAccount().getName(),
                                    OptionalInt.of(it.getCreateAccount().getId()),
                                    it.getCreateAccount().getHasRange()));
            case UPLOAD -> new Step.Upload(it.getMachine(), read(it.getUpload()));
            case RUN_BUILD -> new Step.RunBuild(it.getMachine(), read(it.getRunBuild()));
            case KIND_NOT_SET -> throw new IllegalArgumentException("a step of a later version");
        };
    }

    private static PlatformOperation read(JournalProto.Entry entry) {
        return Optional.ofNullable(JournalCodec.read(entry))
                .orElseThrow(() -> new IllegalArgumentException("an operation of a later version"));
    }

    private static Step read(RunProto.Step.Configure it) {
        return new Step.Configure(
                it.getFile(), it.getMachinesList(), it.getPrevious(), it.getText(), false);
    }

    private static Build read(RunProto.Step.Build it) {
        return new Build(
                it.getMachinesList(),
                read(it.getResult()),
                new Task(it.getApplication(), "build", it.getParametersMap()));
    }

    static RunProto.Step.Artifact write(Artifact it) {
        return RunProto.Step.Artifact.newBuilder()
                .setSource(it.source())
                .setReader(it.reader())
                .setDigest(it.digest())
                .setName(it.name())
                .setIsDirectory(it.isDirectory())
                .build();
    }

    static Artifact read(RunProto.Step.Artifact it) {
        return new Artifact(
                it.getSource(), it.getReader(), it.getDigest(), it.getName(), it.getIsDirectory());
    }

    private static RunProto.Step.Replacement.Builder write(
            Optional<Definition> previous, Definition definition) {
        RunProto.Step.Replacement.Builder out = RunProto.Step.Replacement.newBuilder();
        previous.ifPresent(known -> out.setPrevious(write(known)));
        return out.setDefinition(write(definition));
    }

    private static RunProto.Step.Definition.Builder write(Definition it) {
        return RunProto.Step.Definition.newBuilder()
                .setId(it.id())
                .addAllElements(it.elements().stream().map(StepCodec::write).toList());
    }

    private static Definition read(RunProto.Step.Definition it) {
        return new Definition(
                it.getId(), it.getElementsList().stream().map(StepCodec::read).toList());
    }

    private static RunProto.Step.Element write(Element it) {
        return RunProto.Step.Element.newBuilder()
                .setName(it.name())
                .putAllAttributes(it.attributes())
                .addAllChildren(it.children().stream().map(StepCodec::write).toList())
                .build();
    }

    private static Element read(RunProto.Step.Element it) {
        return Element.of(it.getName(), it.getAttributesMap())
                .withChildren(it.getChildrenList().stream().map(StepCodec::read).toList());
    }
}

package io.aplomb.cluster.document;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.aplomb.base.Check;
import io.aplomb.cluster.document.proto.DocumentProto;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Protobuf codec for documents and their commands ({@code document.proto}). The decoders throw
 * {@link IllegalArgumentException} if the bytes are malformed. Pure.
 */
public final class DocumentCodec {
    private DocumentCodec() {}

    /** Encodes the state of all documents. No documents result in no bytes. */
    public static byte[] encode(Documents documents) {
        DocumentProto.Documents.Builder out = DocumentProto.Documents.newBuilder();
        documents.byName().forEach((name, document) -> out.addDocuments(write(name, document)));
        return out.build().toByteArray();
    }

    /** Encodes a command. */
    public static byte[] encode(DocumentCommand command) {
        DocumentProto.Command.Builder out = DocumentProto.Command.newBuilder();
        switch (command) {
            case DocumentCommand.Import it ->
                    out.setImportFile(
                            DocumentProto.Command.Import.newBuilder()
                                    .setMachine(it.machine())
                                    .setText(it.text())
                                    .setAtMs(it.atMs()));
            case DocumentCommand.Begin it -> {
                Map<String, Integer> texts = new LinkedHashMap<>();
                out.setBegin(
                        DocumentProto.Command.Begin.newBuilder()
                                .setChange(write(it.change(), texts))
                                .addAllTexts(texts.keySet()));
            }
            case DocumentCommand.Report it ->
                    out.setReport(
                            DocumentProto.Command.Report.newBuilder()
                                    .setChange(it.change())
                                    .setPhase(write(it.phase()))
                                    .setMachine(it.machine())
                                    .setSucceeded(it.succeeded())
                                    .setMessage(it.message()));
            case DocumentCommand.SetDeviation it ->
                    out.setSetDeviation(deviation(it.machine(), it.reason()));
        }
        return out.build().toByteArray();
    }

    /** Decodes the state of all documents. */
    public static Documents decode(byte[] bytes) {
        Map<String, VersionedDocument> all = new HashMap<>();
        parse(DocumentProto.Documents.parser(), bytes)
                .getDocumentsList()
                .forEach(each -> all.put(each.getName(), read(each)));
        return new Documents(all);
    }

    /** Decodes a command. */
    public static DocumentCommand decodeCommand(byte[] bytes) {
        DocumentProto.Command command = parse(DocumentProto.Command.parser(), bytes);
        return switch (command.getKindCase()) {
            case IMPORT_FILE -> {
                DocumentProto.Command.Import it = command.getImportFile();
                yield new DocumentCommand.Import(it.getMachine(), it.getText(), it.getAtMs());
            }
            case BEGIN -> {
                DocumentProto.Command.Begin it = command.getBegin();
                yield new DocumentCommand.Begin(read(it.getChange(), it.getTextsList()));
            }
            case REPORT -> {
                DocumentProto.Command.Report it = command.getReport();
                yield new DocumentCommand.Report(
                        it.getChange(),
                        read(it.getPhase()),
                        it.getMachine(),
                        it.getSucceeded(),
                        it.getMessage());
            }
            case SET_DEVIATION -> {
                DocumentProto.Document.Deviation it = command.getSetDeviation();
                yield new DocumentCommand.SetDeviation(it.getMachine(), it.getReason());
            }
            case KIND_NOT_SET -> throw new IllegalArgumentException("unknown document command");
        };
    }

    private static <T> T parse(Parser<T> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException("damaged document data", malformed);
        }
    }

    private static DocumentProto.Document write(String name, VersionedDocument it) {
        Map<String, Integer> texts = new LinkedHashMap<>();
        DocumentProto.Document.Builder out = DocumentProto.Document.newBuilder().setName(name);
        it.history().forEach(revision -> out.addHistory(write(revision, texts)));
        it.deviations().forEach((machine, why) -> out.addDeviations(deviation(machine, why)));
        Rollout rollout = it.rollout();
        if (rollout != null) {
            out.setRollout(
                    DocumentProto.Rollout.newBuilder()
                            .setChange(write(rollout.change(), texts))
                            .setPhase(write(rollout.phase()))
                            .addAllWaiting(rollout.waiting())
                            .addAllMessages(rollout.messages()));
        }
        return out.addAllTexts(texts.keySet()).build();
    }

    private static VersionedDocument read(DocumentProto.Document it) {
        Check.argument(it.getHistoryCount() > 0, "damaged: a document has no version");
        List<String> texts = it.getTextsList();
        Map<String, String> deviations = new HashMap<>();
        it.getDeviationsList().forEach(each -> deviations.put(each.getMachine(), each.getReason()));
        DocumentProto.Rollout rollout = it.getRollout();
        return new VersionedDocument(
                it.getHistoryList().stream().map(revision -> read(revision, texts)).toList(),
                it.hasRollout()
                        ? new Rollout(
                                read(rollout.getChange(), texts),
                                read(rollout.getPhase()),
                                rollout.getWaitingList(),
                                rollout.getMessagesList())
                        : null,
                deviations);
    }

    private static DocumentProto.Document.Deviation deviation(String machine, String reason) {
        return DocumentProto.Document.Deviation.newBuilder()
                .setMachine(machine)
                .setReason(reason)
                .build();
    }

    private static DocumentProto.Phase write(Rollout.Phase phase) {
        return switch (phase) {
            case CHECK -> DocumentProto.Phase.CHECK;
            case ACTIVATE -> DocumentProto.Phase.ACTIVATE;
            case REVERT -> DocumentProto.Phase.REVERT;
            case COMMITTED -> DocumentProto.Phase.COMMITTED;
            case ABORTED -> DocumentProto.Phase.ABORTED;
        };
    }

    private static Rollout.Phase read(DocumentProto.Phase phase) {
        return switch (phase) {
            case CHECK -> Rollout.Phase.CHECK;
            case ACTIVATE -> Rollout.Phase.ACTIVATE;
            case REVERT -> Rollout.Phase.REVERT;
            case COMMITTED -> Rollout.Phase.COMMITTED;
            case ABORTED -> Rollout.Phase.ABORTED;
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown phase of a rollout");
        };
    }

    private static DocumentProto.Change write(Rollout.Change it, Map<String, Integer> texts) {
        return DocumentProto.Change.newBuilder()
                .setId(it.id())
                .setRevision(write(it.revision(), texts))
                .addAllMachines(it.machines())
                .setForce(it.force())
                .setWatchMs(it.watchMs())
                .build();
    }

    private static Rollout.Change read(DocumentProto.Change it, List<String> texts) {
        return new Rollout.Change(
                it.getId(),
                read(it.getRevision(), texts),
                it.getMachinesList(),
                it.getForce(),
                it.getWatchMs());
    }

    /** Encodes a revision, and adds its new texts to the table of texts and their indexes. */
    private static DocumentProto.Revision write(Revision it, Map<String, Integer> texts) {
        DocumentProto.Revision.Builder out =
                DocumentProto.Revision.newBuilder()
                        .setNumber(it.number())
                        .setAtMs(it.atMs())
                        .setAuthor(it.author())
                        .setComment(it.comment());
        for (Map.Entry<String, String> each : it.texts().entrySet()) {
            out.addTexts(
                    DocumentProto.Revision.Text.newBuilder()
                            .setMachine(each.getKey())
                            .setIndex(texts.computeIfAbsent(each.getValue(), _ -> texts.size())));
        }
        return out.build();
    }

    private static Revision read(DocumentProto.Revision it, List<String> texts) {
        Map<String, String> byMachine = new HashMap<>();
        for (DocumentProto.Revision.Text each : it.getTextsList()) {
            int index = each.getIndex();
            Check.argument(index >= 0 && index < texts.size(), "damaged: a text is missing");
            byMachine.put(each.getMachine(), texts.get(index));
        }
        return new Revision(
                it.getNumber(), it.getAtMs(), it.getAuthor(), it.getComment(), byMachine);
    }
}

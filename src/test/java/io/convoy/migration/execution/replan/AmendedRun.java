package io.convoy.migration.execution.replan;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Digest;
import io.convoy.common.base.HostResolver;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** A run without a database, which takes every amendment that a replanner drafts. */
public final class AmendedRun {

    public static final HostResolver RESOLVER = Set::of;

    public final RunNotes notes = JsonNotes.empty();
    public Position position;
    private int approvals;
    public Cluster entry;

    private final Replanner replanner;

    public AmendedRun(ChangePlan plan, Cluster entry, BiConsumer<PlanEditor, EntryEditor> edits) {
        this.position = new Position(plan, 0, RunState.Direction.FORWARD);
        this.entry = entry;
        this.replanner = new Replanner() {
            @Override
            public boolean supportsPlan(ChangePlan any) {
                return true;
            }

            @Override
            public void replan(PlanEditor planEditor, EntryEditor entryEditor) {
                edits.accept(planEditor, entryEditor);
            }
        };
    }

    public static ChangePlan readSamplePlan(String name) {
        return PlanSerializer.fromYaml(read(Path.of("changeplans", name)));
    }

    public static Cluster readSampleEntry(String name, UnaryOperator<String> edit) {
        byte[] yaml = edit.apply(read(Path.of("inventory", name))).getBytes(StandardCharsets.UTF_8);
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(yaml, ImportFormat.YAML, Fleet.DEFAULT_NAME)
                .clusters()
                .get(0);
    }

    /** Reads a plan from the database that release 0.2.0 has written. */
    public static ChangePlan readReleasedPlan(String cluster) {
        return PlanSerializer.fromYaml(readReleasedColumn("\\d+\t" + cluster + "\t1\tsha256:\\w+\tapiVersion.*", 4));
    }

    public static Cluster readReleasedEntry(String cluster) {
        return new ClusterDocument(readReleasedColumn(cluster + "\t\\w+\t(cassandra|kafka)\t.*", 3)).toCluster();
    }

    private static String readReleasedColumn(String rowPattern, int column) {
        return read(Path.of("src/test/resources/compatibility/releases/0.2.0/database.sql"))
                .lines()
                .filter(Pattern.compile(rowPattern).asMatchPredicate())
                .findFirst()
                .orElseThrow()
                .split("\t", -1)[column]
                .translateEscapes();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public AmendmentDraft draft(Optional<Cluster> requested) {
        return AmendmentDraft.create(List.of(replanner), position, entry, requested, notes);
    }

    public Proposal amend() {
        return amend(Optional.empty());
    }

    /** Approves the draft, and asserts that it keeps the finished steps and leaves nothing to amend. */
    public Proposal amend(Optional<Cluster> requested) {
        AmendmentDraft draft = draft(requested);
        assertThat(draft.changes())
                .as("at %s, refused: %s", currentName(), draft.refusals())
                .isNotEmpty();
        Proposal proposal = Proposal.of(Digest.of("base"), draft);
        assertThat(proposal.findContinuation(position, draft.amended().plan()).map(Position::step))
                .as(currentName())
                .contains(draft.amended().step());
        Instant now = Instant.ofEpochSecond(++approvals);
        ReturnedBrokers.listIds(position.plan(), draft.amended().plan())
                .forEach(id -> LostNode.recordReturn(notes, id, now));
        position = draft.amended();
        entry = EntryEditor.merge(entry, new ClusterDocument(proposal.entry()).toCluster());
        draft.replacedBrokers()
                .forEach((name, id) -> new LostNode(name, List.of(), Optional.of(id), "", "", now).saveTo(notes));
        assertThat(draft(Optional.empty()).changes()).as(currentName()).isEmpty();
        return proposal;
    }

    public String currentName() {
        return listNames().get(position.step());
    }

    public List<String> listNames() {
        return position.plan().steps().stream().map(step -> step.id().word()).toList();
    }

    public PlannedStep findStep(String name) {
        return position.plan().steps().get(listNames().indexOf(name));
    }

    public void moveTo(String name) {
        position = new Position(position.plan(), listNames().indexOf(name), position.direction());
    }

    public void startRollback() {
        position = new Position(position.plan(), position.step(), RunState.Direction.BACK);
    }
}

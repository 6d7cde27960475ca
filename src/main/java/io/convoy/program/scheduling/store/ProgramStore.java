package io.convoy.program.scheduling.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.PartialReadResult;
import io.convoy.common.database.Unreadable;
import io.convoy.common.database.UnreadableRowSource;
import io.convoy.migration.execution.runner.AdmissionLocks;
import io.convoy.migration.execution.triggers.InstanceNotifier;
import io.convoy.program.rules.admission.WaveControlState;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.document.ProgramEntry;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores in PostgreSQL the program (the schedule of the fleet's migration), the states of its waves, and operators'
 * decisions to skip or retry clusters. Methods join the caller's transaction. When a write commits, Convoy checks
 * immediately which clusters may start.
 */
@ApplicationScoped
public class ProgramStore implements PanacheRepositoryBase<ProgramRow, Integer>, UnreadableRowSource {

    private final InstanceNotifier notifier;
    private final StoredProgramParser parser;
    private final AdmissionLocks admissionLocks;

    ProgramStore(InstanceNotifier notifier, StoredProgramParser parser, AdmissionLocks admissionLocks) {
        this.notifier = notifier;
        this.parser = parser;
        this.admissionLocks = admissionLocks;
    }

    /**
     * The stored migration schedule and its version, read from the database rather than from Hibernate's session cache.
     *
     * @param version increases with every change; 0 if no schedule was stored yet
     * @param fileEntries the digests of the {@link ProgramEntry entries} that a file has set
     */
    public record StoredProgramVersion(long version, Program program, Set<String> fileEntries) {}

    public Program readProgram() {
        return readVersioned().program();
    }

    public StoredProgramVersion readVersioned() {
        return getEntityManager()
                .createQuery("select version, document, fileEntries from ProgramRow", Object[].class)
                .getResultStream()
                .findFirst()
                .map(row -> new StoredProgramVersion(
                        (Long) row[0], parser.parseCached((String) row[1]).program(), ProgramEntry.parseDigests((String)
                                row[2])))
                .orElse(new StoredProgramVersion(0, Program.EMPTY, Set.of()));
    }

    /** Returns the migration program's version, which increases with every change and is 0 before the first. */
    public long readVersion() {
        return getEntityManager()
                .createQuery("select version from ProgramRow", Long.class)
                .getResultStream()
                .findFirst()
                .orElse(0L);
    }

    /**
     * Prevents other transactions from starting clusters or changing the migration schedule until this transaction
     * ends.
     */
    public void lockProgram() {
        if (findById(ProgramRow.SINGLETON_ID, LockModeType.PESSIMISTIC_WRITE) == null) {
            // There is no row to lock yet. This table lock allows reads but stops others from inserting the first row.
            getEntityManager()
                    .createNativeQuery("lock table program in share row exclusive mode")
                    .executeUpdate();
        }
    }

    /**
     * Takes the same lock as {@link #lockProgram}, and also blocks changes to holds (pauses of clusters), so that no
     * run starts while its cluster is concurrently being put on hold.
     */
    public void lockForAdmission() {
        lockProgram();
        admissionLocks.lockRulesForRead();
    }

    public void saveProgram(Program program, Set<String> fileEntries, String changedBy, Instant now) {
        ProgramRow row = findById(ProgramRow.SINGLETON_ID, LockModeType.PESSIMISTIC_WRITE);
        admissionLocks.lockRulesForWrite();
        ProgramRow updatedRow = row == null ? new ProgramRow() : row;
        updatedRow.document = ProgramSerializer.toJson(program);
        updatedRow.fileEntries = ProgramEntry.listDigests(program).stream()
                .filter(fileEntries::contains)
                .collect(Collectors.joining(" "));
        updatedRow.version++;
        updatedRow.changedAt = now;
        updatedRow.changedBy = changedBy;
        if (row == null) {
            persist(updatedRow);
        }
        notifier.notifyAdmissionDue();
    }

    /** Returns the stored status of each wave. Waves that were never started, paused or aborted are absent. */
    public Map<String, WaveControlState> readWaveStatuses() {
        Map<String, WaveControlState> statuses = new TreeMap<>();
        readWaveRows().values().forEach(wave -> statuses.put(wave.getKey(), wave.getValue()));
        return statuses;
    }

    /**
     * Reads the stored state of each wave. A wave whose row cannot be parsed counts as not started, so none of its
     * clusters starts.
     */
    private PartialReadResult<Map.Entry<String, WaveControlState>> readWaveRows() {
        return PartialReadResult.readRows(
                "wave",
                getEntityManager().createQuery("from WaveRow", WaveRow.class).getResultStream(),
                row -> row.name,
                row -> Map.entry(row.name, row.toStatus()));
    }

    /**
     * Lists the stored data that cannot be parsed: parts of the migration schedule, wave states, and decisions to skip
     * or retry clusters.
     */
    @Override
    public List<Unreadable> findUnreadableRows() {
        Stream<Unreadable> programProblems = getEntityManager()
                .createQuery("select document from ProgramRow", String.class)
                .getResultStream()
                .flatMap(document -> parser.parseCached(document).unreadable().stream());
        return Stream.of(
                        programProblems,
                        readWaveRows().unreadable().stream(),
                        readSkipDecisionRows().unreadable().stream())
                .flatMap(rows -> rows)
                .toList();
    }

    public void saveWaveStatus(String wave, WaveControlState status, String changedBy, Instant now) {
        getEntityManager().merge(new WaveRow(wave, status, now, changedBy));
        notifier.notifyAdmissionDue();
    }

    /** Returns who started a wave, or empty if the wave is not currently started. */
    public Optional<String> findWaveStarter(String wave) {
        return Optional.ofNullable(getEntityManager().find(WaveRow.class, wave))
                .filter(row -> row.state.equals(WaveState.STARTED.name()))
                .map(row -> row.changedBy);
    }

    /**
     * Takes back the start of the wave for some clusters, which then wait until it is started again. A wave without any
     * other cluster counts as never started.
     *
     * @param members the clusters that the wave's start covers
     */
    public void excludeFromWaveStart(String wave, Set<ClusterName> members, Set<ClusterName> excluded) {
        Set<ClusterName> remaining = new HashSet<>(members);
        WaveRow row = getEntityManager().find(WaveRow.class, wave);
        if (row == null || !remaining.removeAll(excluded)) {
            return;
        }
        if (remaining.isEmpty()) {
            getEntityManager().remove(row);
        } else {
            row.setMembers(remaining);
        }
    }

    /** Deletes the states of removed waves, so that a later wave with the same name does not inherit them. */
    public void deleteWavesExcept(Set<String> names) {
        getEntityManager()
                .createQuery("from WaveRow", WaveRow.class)
                .getResultStream()
                .filter(row -> !names.contains(row.name))
                .toList()
                .forEach(getEntityManager()::remove);
    }

    public Map<ClusterName, SkipDecision> readSkipDecisions() {
        Map<ClusterName, SkipDecision> decisions = new TreeMap<>();
        readSkipDecisionRows().values().forEach(decision -> decisions.put(decision.getKey(), decision.getValue()));
        return decisions;
    }

    private PartialReadResult<Map.Entry<ClusterName, SkipDecision>> readSkipDecisionRows() {
        return PartialReadResult.readRows(
                "choice",
                getEntityManager()
                        .createQuery("from ChoiceRow", ChoiceRow.class)
                        .getResultStream(),
                row -> row.cluster,
                row -> Map.entry(new ClusterName(row.cluster), row.toDecision()));
    }

    public void saveSkipDecision(ClusterName cluster, SkipDecision decision) {
        getEntityManager().merge(new ChoiceRow(cluster, decision));
        notifier.notifyAdmissionDue();
    }
}

package io.convoy.wave.store;

import io.convoy.audit.PartialReadResult;
import io.convoy.audit.Unreadable;
import io.convoy.audit.UnreadableRowSource;
import io.convoy.base.ClusterName;
import io.convoy.execution.engine.AdmissionLocks;
import io.convoy.execution.triggers.InstanceNotifier;
import io.convoy.program.decide.WaveStanding;
import io.convoy.program.decide.WaveState;
import io.convoy.program.form.ProgramForm;
import io.convoy.program.model.Program;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the program, the states of its waves and the skip decisions in PostgreSQL. Methods join the caller's
 * transaction, and writes trigger an admission cycle on commit.
 */
@ApplicationScoped
public class ProgramStore implements PanacheRepositoryBase<ProgramRow, Integer>, UnreadableRowSource {

    private final InstanceNotifier notifier;
    private final ProgramReading reading;
    private final AdmissionLocks fence;

    ProgramStore(InstanceNotifier notifier, ProgramReading reading, AdmissionLocks fence) {
        this.notifier = notifier;
        this.reading = reading;
        this.fence = fence;
    }

    /**
     * The program and its version, queried afresh regardless of what the transaction has read before.
     *
     * @param version increases with every change; 0 before the first
     */
    public record Versioned(long version, Program program) {}

    public Program program() {
        return versioned().program();
    }

    public Versioned versioned() {
        return getEntityManager()
                .createQuery("select version, document from ProgramRow", Object[].class)
                .getResultStream()
                .findFirst()
                .map(row ->
                        new Versioned((Long) row[0], reading.of((String) row[1]).program()))
                .orElse(new Versioned(0, Program.EMPTY));
    }

    /** Returns the program's version, which increases with every change and is 0 before the first. */
    public long version() {
        return getEntityManager()
                .createQuery("select version from ProgramRow", Long.class)
                .getResultStream()
                .findFirst()
                .orElse(0L);
    }

    /** Prevents other transactions from admitting clusters or changing the program until this transaction ends. */
    public void lock() {
        if (findById(ProgramRow.ONLY, LockModeType.PESSIMISTIC_WRITE) == null) {
            // There is no row to lock yet. This table lock allows reads but stops others from inserting the first row.
            getEntityManager()
                    .createNativeQuery("lock table program in share row exclusive mode")
                    .executeUpdate();
        }
    }

    /** Like {@link #lockProgram}, but also blocks new holds, so that no run starts under a hold that is being set. */
    public void lockToStart() {
        lock();
        fence.lockRulesForRead();
    }

    public void save(Program program, String by, Instant now) {
        ProgramRow row = findById(ProgramRow.ONLY, LockModeType.PESSIMISTIC_WRITE);
        fence.lockRulesForWrite();
        ProgramRow written = row == null ? new ProgramRow() : row;
        written.document = ProgramForm.json(program);
        written.version++;
        written.changedAt = now;
        written.changedBy = by;
        if (row == null) {
            persist(written);
        }
        notifier.notifyAdmissionDue();
    }

    /** Returns the stored status of each wave. Waves that were never started, paused or aborted are absent. */
    public Map<String, WaveStanding> waves() {
        Map<String, WaveStanding> standings = new TreeMap<>();
        waveRows().values().forEach(wave -> standings.put(wave.getKey(), wave.getValue()));
        return standings;
    }

    /** Reads the wave rows. A wave whose row is unreadable counts as not started, so it admits nothing. */
    private PartialReadResult<Map.Entry<String, WaveStanding>> waveRows() {
        return PartialReadResult.readRows(
                "wave",
                getEntityManager().createQuery("from WaveRow", WaveRow.class).getResultStream(),
                row -> row.name,
                row -> Map.entry(row.name, row.standing()));
    }

    /** Returns the unreadable parts of the program, the wave states and the skip decisions. */
    @Override
    public List<Unreadable> findUnreadableRows() {
        Stream<Unreadable> program = getEntityManager()
                .createQuery("select document from ProgramRow", String.class)
                .getResultStream()
                .flatMap(document -> reading.of(document).unreadable().stream());
        return Stream.of(program, waveRows().unreadable().stream(), choiceRows().unreadable().stream())
                .flatMap(rows -> rows)
                .toList();
    }

    public void save(String wave, WaveStanding standing, String by, Instant now) {
        getEntityManager().merge(new WaveRow(wave, standing, now, by));
        notifier.notifyAdmissionDue();
    }

    /** Returns who started a wave, or empty if the wave is not currently started. */
    public Optional<String> starterOf(String wave) {
        return Optional.ofNullable(getEntityManager().find(WaveRow.class, wave))
                .filter(row -> row.state.equals(WaveState.STARTED.name()))
                .map(row -> row.changedBy);
    }

    /** Deletes the states of removed waves, so that a later wave with the same name does not inherit them. */
    public void forgetWavesBut(Set<String> names) {
        getEntityManager()
                .createQuery("from WaveRow", WaveRow.class)
                .getResultStream()
                .filter(row -> !names.contains(row.name))
                .toList()
                .forEach(getEntityManager()::remove);
    }

    public Map<ClusterName, Choice> choices() {
        Map<ClusterName, Choice> choices = new TreeMap<>();
        choiceRows().values().forEach(choice -> choices.put(choice.getKey(), choice.getValue()));
        return choices;
    }

    private PartialReadResult<Map.Entry<ClusterName, Choice>> choiceRows() {
        return PartialReadResult.readRows(
                "choice",
                getEntityManager()
                        .createQuery("from ChoiceRow", ChoiceRow.class)
                        .getResultStream(),
                row -> row.cluster,
                row -> Map.entry(new ClusterName(row.cluster), row.choice()));
    }

    public void save(ClusterName cluster, Choice choice) {
        getEntityManager().merge(new ChoiceRow(cluster, choice));
        notifier.notifyAdmissionDue();
    }
}

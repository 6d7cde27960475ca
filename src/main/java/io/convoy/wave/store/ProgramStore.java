package io.convoy.wave.store;

import io.convoy.audit.Sifted;
import io.convoy.audit.Unreadable;
import io.convoy.audit.UnreadableRows;
import io.convoy.base.ClusterName;
import io.convoy.execution.engine.HoldFence;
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
 * The program in PostgreSQL, with what people have said of its waves and clusters. Joins the caller's transaction, and has admission look
 * when it commits.
 */
@ApplicationScoped
public class ProgramStore implements PanacheRepositoryBase<ProgramRow, Integer>, UnreadableRows {

    private final InstanceNotifier notifier;
    private final ProgramReading reading;
    private final HoldFence fence;

    ProgramStore(InstanceNotifier notifier, ProgramReading reading, HoldFence fence) {
        this.notifier = notifier;
        this.reading = reading;
        this.fence = fence;
    }

    /**
     * The program with its version, as it stands now, whatever the transaction has read of it before.
     *
     * @param version grows with every change; 0 before the first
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

    /** Grows with every change; 0 before the first. */
    public long version() {
        return getEntityManager()
                .createQuery("select version from ProgramRow", Long.class)
                .getResultStream()
                .findFirst()
                .orElse(0L);
    }

    /** Nobody else admits or changes the program until the transaction ends. */
    public void lock() {
        if (findById(ProgramRow.ONLY, LockModeType.PESSIMISTIC_WRITE) == null) {
            // There is no row yet for which to wait; this lock lets others look for it,
            // and nobody else write the first one.
            getEntityManager()
                    .createNativeQuery("lock table program in share row exclusive mode")
                    .executeUpdate();
        }
    }

    /** The same, and no hold is set until the transaction ends: what starts in it starts under none. */
    public void lockToStart() {
        lock();
        fence.beforeBeginning();
    }

    public void save(Program program, String by, Instant now) {
        ProgramRow row = findById(ProgramRow.ONLY, LockModeType.PESSIMISTIC_WRITE);
        fence.beforeRule();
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

    /** What people have said of waves; nothing of the others. */
    public Map<String, WaveStanding> waves() {
        Map<String, WaveStanding> standings = new TreeMap<>();
        waveRows().read().forEach(wave -> standings.put(wave.getKey(), wave.getValue()));
        return standings;
    }

    /** A wave whose state cannot be read is as if nobody had said anything of it: it starts nothing. */
    private Sifted<Map.Entry<String, WaveStanding>> waveRows() {
        return Sifted.of(
                "wave",
                getEntityManager().createQuery("from WaveRow", WaveRow.class).getResultStream(),
                row -> row.name,
                row -> Map.entry(row.name, row.standing()));
    }

    /** What cannot be read of the program, its waves and the choices. */
    @Override
    public List<Unreadable> unreadable() {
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

    /** Who has started a wave that goes on. */
    public Optional<String> starterOf(String wave) {
        return Optional.ofNullable(getEntityManager().find(WaveRow.class, wave))
                .filter(row -> row.state.equals(WaveState.STARTED.name()))
                .map(row -> row.changedBy);
    }

    /** What was said of waves that are not there any more does not hold for others of the same name. */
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
        choiceRows().read().forEach(choice -> choices.put(choice.getKey(), choice.getValue()));
        return choices;
    }

    private Sifted<Map.Entry<ClusterName, Choice>> choiceRows() {
        return Sifted.of(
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

package io.convoy.program.scheduling.service;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.CalendarFile;
import io.convoy.program.rules.document.ProgramAuditDetails;
import io.convoy.program.rules.document.ProgramEntry;
import io.convoy.program.rules.document.ProgramFile;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.document.ProgramValidator;
import io.convoy.program.rules.document.Selection;
import io.convoy.program.rules.model.ImportedCalendar;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.Selector;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.store.ProgramStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads, validates and changes the program on behalf of operators. The program defines the waves, limits and windows of
 * the fleet's migration.
 */
@ApplicationScoped
public class ProgramService {

    private final HealthLedger health;
    private final ProgramStore store;
    private final RosterCache rosterCache;
    private final RunService runs;
    private final AuditLog audit;
    private final Clock clock;

    ProgramService(
            ProgramStore store,
            RosterCache rosterCache,
            RunService runs,
            AuditLog audit,
            Clock clock,
            HealthLedger health) {
        this.health = health;
        this.store = store;
        this.rosterCache = rosterCache;
        this.runs = runs;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * The current migration program with its version.
     *
     * @param version increases with every change; 0 if no program has been stored yet
     * @param fileEntries the digests of the {@link ProgramEntry entries} that a file has set
     */
    public record VersionedProgram(long version, Program program, Set<String> fileEntries) {

        public ProgramFile toFile() {
            Set<String> setElsewhere = ProgramEntry.listDigests(program);
            setElsewhere.removeAll(fileEntries);
            return new ProgramFile(program, setElsewhere);
        }
    }

    @Transactional
    public VersionedProgram readProgram() {
        ProgramStore.StoredProgramVersion stored = store.readVersioned();
        return new VersionedProgram(stored.version(), stored.program(), stored.fileEntries());
    }

    /** Returns how many clusters each selector in the migration program matches. */
    @Transactional
    public List<Selection> listSelections() {
        return Selection.of(store.readProgram(), rosterCache.listFleet());
    }

    /**
     * Replaces the stored migration program. The new one applies immediately to everything that starts from now on. The
     * change is rejected if the program was changed concurrently, if dependencies form a cycle, or if a selector
     * matches no cluster and {@code allowEmpty} is not set.
     */
    @Transactional
    public VersionedProgram replaceProgram(ProgramChange change, Actor actor) {
        store.lockProgram();
        return saveProgram(change, store.readVersioned().fileEntries(), actor);
    }

    /** Like {@link #replaceProgram}, but keeps the dates and calendars that the file has never had. */
    @Transactional
    public VersionedProgram applyFile(ProgramFile file, Function<Program, ProgramChange> toChange, Actor actor) {
        store.lockProgram();
        return saveProgram(
                toChange.apply(previewFile(file)),
                file.listOwnEntries(readProgram().toFile()),
                actor);
    }

    /** Returns the program that the file would give. A cluster that the file takes out of all waves loses its date. */
    @Transactional
    public Program previewFile(ProgramFile file) {
        Program merged = file.applyTo(readProgram().toFile());
        if (merged.equals(file.program())) {
            return merged;
        }
        ProgramValidator.validate(merged);
        ProgramRoster before = rosterCache.current();
        ProgramRoster after = rosterCache.buildRoster(merged);
        return merged.withCutovers(merged.cutovers().stream()
                .filter(cutover -> after.findMember(cutover.cluster()).isPresent()
                        || before.findMember(cutover.cluster()).isEmpty()
                        || file.program().cutovers().contains(cutover))
                .toList());
    }

    private VersionedProgram saveProgram(ProgramChange change, Set<String> fileEntries, Actor actor) {
        change.requireBaseVersion(store.readVersion());
        Program program = change.program();
        if (!change.allowEmpty()) {
            rejectEmptySelections(program);
        }
        validateProgram(program);
        store.saveProgram(program, fileEntries, actor.name(), clock.instant());
        store.deleteWavesExcept(program.waves().stream().map(Wave::name).collect(Collectors.toSet()));
        Map<String, Object> details = new TreeMap<>(ProgramAuditDetails.describeProgram(program));
        change.nonBlankComment().ifPresent(comment -> details.put("comment", comment));
        audit.record(actor, "program.changed", "program", details);
        health.replaceChecks(program.healthChecks(), actor);
        return new VersionedProgram(store.readVersion(), program, fileEntries);
    }

    /**
     * Validates a proposed migration program without storing it. This throws if it has invalid webhook subscriptions,
     * omits a cluster that is migrating, or has a dependency cycle.
     */
    @Transactional
    public void validateProgram(Program program) {
        ProgramSubscriptions.validateHooks(program);
        ProgramRoster roster = rosterCache.buildRoster(program);
        requireActiveClustersIncluded(roster);
        requireAgreedClustersIncluded(roster);
        List<ClusterName> cycle = roster.findDependencyCycle();
        if (!cycle.isEmpty()) {
            throw Refusal.invalidAt("/dependencies", "These clusters would wait for each other forever: " + cycle);
        }
    }

    /**
     * Rejects an agreed cutover date for a cluster that is in no wave, because the date could not be met. An already
     * stored date is tolerated if its cluster has lost its wave through an inventory import, so that it does not block
     * unrelated changes.
     */
    private void requireAgreedClustersIncluded(ProgramRoster roster) {
        ProgramRoster stored = rosterCache.current();
        List<AgreedCutover> cutovers = roster.program().cutovers();
        for (int index = 0; index < cutovers.size(); index++) {
            ClusterName cluster = cutovers.get(index).cluster();
            boolean wasAccepted = stored.findMember(cluster).isEmpty()
                    && stored.program().cutovers().contains(cutovers.get(index));
            if (roster.findMember(cluster).isEmpty() && !wasAccepted) {
                throw Refusal.invalidAt(
                        "/cutovers/" + index + "/cluster",
                        "Cluster '" + cluster
                                + "' has a cutover date, but is in no wave: put it into one, or remove the date");
            }
        }
    }

    /** Sets or removes the migration program's deadline. */
    @Transactional
    public void setDeadline(Optional<LocalDate> deadline, Actor actor) {
        amendProgram(
                program -> program.withDeadline(deadline),
                deadline.map(day -> "Deadline " + day).orElse("No deadline"),
                actor);
    }

    /** Sets a cluster's agreed cutover date. It applies at once, also to a run whose cutover has not begun. */
    @Transactional
    public void agreeCutover(AgreedCutover cutover, Actor actor) {
        amendProgram(
                program -> program.withCutover(cutover),
                "Cutover of " + cutover.cluster() + " on " + cutover.date(),
                actor);
    }

    /** Removes a cluster's agreed cutover date. Removing it again has no effect. */
    @Transactional
    public void removeCutover(ClusterName cluster, Actor actor) {
        amendProgram(program -> program.withoutCutover(cluster), "No cutover date for " + cluster, actor);
    }

    /** Commits the dates that a wave has in the snapshot, unless the program has changed since. */
    public void commitWave(ScheduleSnapshot snapshot, String wave, boolean isP80, Actor actor) {
        WaveCommitment commitment = WaveCommitment.of(snapshot.schedule(), wave);
        // The simulations run before the transaction, which has a time limit.
        Program committed = isP80
                ? commitment.applyP80To(snapshot.scenario(), program -> QuarkusTransaction.joiningExisting()
                        .call(() -> rosterCache.buildRoster(program)))
                : commitment.applyTo(snapshot.roster().program());
        QuarkusTransaction.joiningExisting()
                .run(() -> amendProgram(
                        program -> {
                            if (!ProgramSerializer.toJson(program)
                                    .equals(ProgramSerializer.toJson(
                                            snapshot.roster().program()))) {
                                throw Refusal.conflict(
                                        "The program has just changed: check the dates, then commit them again");
                            }
                            return committed;
                        },
                        "Committed the dates of wave " + wave,
                        actor));
    }

    /** Removes a wave's committed dates. Removing them again has no effect. */
    @Transactional
    public void withdrawCommitment(ProgramSchedule schedule, String wave, Actor actor) {
        amendProgram(WaveCommitment.of(schedule, wave)::removeFrom, "Withdrew the dates of wave " + wave, actor);
    }

    private void amendProgram(UnaryOperator<Program> amendment, String comment, Actor actor) {
        store.lockProgram();
        Program before = store.readProgram();
        Program after = amendment.apply(before);
        if (!after.equals(before)) {

            ProgramValidator.validate(after);
            replaceProgram(new ProgramChange(after, Optional.empty(), true, comment), actor);
        }
    }

    private void rejectEmptySelections(Program program) {
        List<Problem> problems = Selection.listNewlyEmpty(program, store.readProgram(), rosterCache.listFleet());
        if (!problems.isEmpty()) {
            throw Refusal.invalid(
                    "Parts of the program match no cluster; nothing was changed",
                    "Correct them, or use allowEmpty=true (--allow-empty)",
                    problems);
        }
    }

    /**
     * Rejects a migration program whose waves omit a cluster with an active run, because that run would no longer count
     * towards the concurrency limits.
     */
    private void requireActiveClustersIncluded(ProgramRoster roster) {
        List<ClusterName> droppedClusters = runs.listActive().stream()
                .map(Run::cluster)
                .filter(cluster -> roster.findMember(cluster).isEmpty())
                .toList();
        if (!droppedClusters.isEmpty()) {
            throw Refusal.conflict("These clusters are moving and would be in no wave: " + droppedClusters
                    + "; keep them in a wave until their runs have ended");
        }
    }

    /**
     * Imports the events of an iCalendar file into the migration program.
     *
     * @param asWindow true to import the events as a maintenance window, in which work is allowed; false to import them
     *     as change freezes, in which it is not
     */
    @Transactional
    public VersionedProgram importCalendar(CalendarImport request, boolean asWindow, Actor actor) {
        store.lockProgram();
        CalendarFile file =
                CalendarFile.parse(request.text(), request.name(), request.selector(), request.zone(), clock.instant());
        Program before = store.readProgram();
        Program after = asWindow ? file.importAsWindow(before) : file.importAsFreezes(before);
        if (!request.allowEmpty()) {
            request.selector().ifPresent(this::requireMatchingCluster);
        }
        // Skip the check that each selector matches a cluster. The calendar's selector was checked above unless
        // allowEmpty is set, and the other selectors were accepted when they were stored.
        return replaceProgram(ProgramChange.unconditional(after), actor);
    }

    private void requireMatchingCluster(Selector selector) {
        if (rosterCache.listFleet().stream().noneMatch(selector::matches)) {
            throw Refusal.invalid(
                    "'" + selector
                            + "' selects 0 clusters; nothing was changed. Correct it, or use allowEmpty=true"
                            + " (--allow-empty)",
                    List.of());
        }
    }

    /** Returns the calendars that have been imported into the migration program. */
    @Transactional
    public List<ImportedCalendar> listCalendars() {
        return ImportedCalendar.listAll(store.readProgram());
    }

    /** Removes a calendar's events from the migration program. Throws if there is no such calendar. */
    @Transactional
    public void removeCalendar(String name, Actor actor) {
        store.lockProgram();
        if (listCalendars().stream().noneMatch(calendar -> calendar.name().equals(name))) {
            throw Refusal.notFound("There is no calendar '" + name + "': convoy calendar list shows them");
        }
        // Skip the check for selectors that match no cluster. Removing a calendar adds no selector, and the remaining
        // ones were accepted when they were stored.
        replaceProgram(ProgramChange.unconditional(store.readProgram().withoutCalendar(name)), actor);
    }

    /**
     * A request to import an iCalendar file into the migration program.
     *
     * @param text the iCalendar document
     * @param name the name of the resulting maintenance window or change freezes
     * @param selector the clusters to which it applies; empty for all
     * @param zone the time zone for times that have none
     * @param allowEmpty whether a selector that matches no cluster is accepted
     */
    public record CalendarImport(
            String text, String name, Optional<Selector> selector, ZoneId zone, boolean allowEmpty) {}

    /** Returns every cluster of the migration program with its wave. */
    @Transactional
    public List<ProgramMember> listMembers() {
        return rosterCache.current().members();
    }
}

package io.convoy.wave.people;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.program.decide.Roster;
import io.convoy.program.form.AuditForm;
import io.convoy.program.form.CalendarFile;
import io.convoy.program.form.Selection;
import io.convoy.program.model.ImportedCalendar;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import io.convoy.program.selection.Selector;
import io.convoy.wave.admission.Rosters;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads, validates and changes the program on behalf of operators. */
@ApplicationScoped
public class Programs {

    private final ProgramStore store;
    private final Rosters rosters;
    private final RunService runs;
    private final AuditLog audit;
    private final Clock clock;

    Programs(ProgramStore store, Rosters rosters, RunService runs, AuditLog audit, Clock clock) {
        this.store = store;
        this.rosters = rosters;
        this.runs = runs;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * The current program with its version.
     *
     * @param version increases with every change; 0 before the first
     */
    public record Versioned(long version, Program program) {}

    @Transactional
    public Versioned program() {
        ProgramStore.Versioned stored = store.versioned();
        return new Versioned(stored.version(), stored.program());
    }

    /** Returns how many clusters each selector in the program matches. */
    @Transactional
    public List<Selection> selections() {
        return Selection.of(store.program(), rosters.fleet());
    }

    /**
     * Replaces the program. The new one applies immediately to everything that starts from now on. The change is
     * rejected if the program was changed concurrently, if dependencies form a cycle, or if a selector matches no
     * cluster and that is not allowed.
     */
    @Transactional
    public Versioned replace(ProgramChange change, Actor by) {
        store.lock();
        change.checkVersion(store.version());
        Program program = change.program();
        if (!change.allowEmpty()) {
            refuseNothing(program);
        }
        check(program);
        store.save(program, by.name(), clock.instant());
        store.forgetWavesBut(program.waves().stream().map(Wave::name).collect(Collectors.toSet()));
        Map<String, Object> details = new TreeMap<>(AuditForm.program(program));
        change.why().ifPresent(why -> details.put("comment", why));
        audit.record(by, "program.changed", "program", details);
        return new Versioned(store.version(), program);
    }

    /** Throws if the program could not replace the stored one. Nothing is stored. */
    @Transactional
    public void check(Program program) {
        ProgramSubscriptions.check(program);
        Roster roster = rosters.of(program);
        refuseToForget(roster);
        List<ClusterName> ring = roster.ring();
        if (!ring.isEmpty()) {
            throw Refusal.invalidAt("/dependencies", "These clusters would wait for each other forever: " + ring);
        }
    }

    private void refuseNothing(Program program) {
        List<Problem> problems = Selection.listNewlyEmpty(program, store.program(), rosters.fleet());
        if (!problems.isEmpty()) {
            throw Refusal.invalid(
                    "Parts of the program match no cluster; nothing was changed. Correct them, or use allowEmpty=true"
                            + " (--allow-empty)",
                    problems);
        }
    }

    /** Rejects a program that omits a cluster with an active run, because that run must count against the limits. */
    private void refuseToForget(Roster roster) {
        List<ClusterName> forgotten = runs.listActive().stream()
                .map(Run::cluster)
                .filter(cluster -> roster.find(cluster).isEmpty())
                .toList();
        if (!forgotten.isEmpty()) {
            throw Refusal.conflict("These clusters are moving and would be in no wave: " + forgotten
                    + "; keep them in a wave until their runs have ended");
        }
    }

    /**
     * Imports the events of a calendar into the program.
     *
     * @param asWindow true to import the events as a window, false to import them as change freezes
     */
    @Transactional
    public Versioned importCalendar(CalendarOrder order, boolean asWindow, Actor by) {
        store.lock();
        CalendarFile file =
                CalendarFile.read(order.text(), order.name(), order.select(), order.zone(), clock.instant());
        Program before = store.program();
        Program after = asWindow ? file.asWindow(before) : file.asFreezes(before);
        if (!order.allowEmpty()) {
            order.select().ifPresent(this::refuseNobody);
        }
        // The rest of the program was accepted before, so its selectors are not checked again.
        return replace(ProgramChange.regardless(after), by);
    }

    private void refuseNobody(Selector selector) {
        if (rosters.fleet().stream().noneMatch(selector::admits)) {
            throw Refusal.invalid(
                    "'" + selector
                            + "' selects 0 clusters; nothing was changed. Correct it, or use allowEmpty=true"
                            + " (--allow-empty)",
                    List.of());
        }
    }

    /** Returns the calendars that have been imported into the program. */
    @Transactional
    public List<ImportedCalendar> calendars() {
        return ImportedCalendar.of(store.program());
    }

    /** Removes a calendar's events from the program. Throws if there is no such calendar. */
    @Transactional
    public void removeCalendar(String name, Actor by) {
        store.lock();
        if (calendars().stream().noneMatch(calendar -> calendar.name().equals(name))) {
            throw Refusal.notFound("There is no calendar '" + name + "': ./convoy calendar list shows them");
        }
        // The rest of the program was accepted before, so its selectors are not checked again.
        replace(ProgramChange.regardless(store.program().withoutCalendar(name)), by);
    }

    /**
     * A request to import a calendar.
     *
     * @param text the iCalendar document
     * @param name the name of the resulting window or freezes
     * @param selector the clusters to which it applies; empty for all
     * @param zone the time zone for times that have none
     */
    public record CalendarOrder(String text, String name, Optional<Selector> select, ZoneId zone, boolean allowEmpty) {}

    /** Returns every cluster of the program with its wave. */
    @Transactional
    public List<Member> members() {
        return rosters.present().members();
    }
}

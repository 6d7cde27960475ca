package io.convoy.wave.people;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.execution.engine.Runs;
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

/** The program as people read and write it. */
@ApplicationScoped
public class Programs {

    private final ProgramStore store;
    private final Rosters rosters;
    private final Runs runs;
    private final AuditLog audit;
    private final Clock clock;

    Programs(ProgramStore store, Rosters rosters, Runs runs, AuditLog audit, Clock clock) {
        this.store = store;
        this.rosters = rosters;
        this.runs = runs;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * The program as it stands.
     *
     * @param version grows with every change; 0 before the first
     */
    public record Versioned(long version, Program program) {}

    @Transactional
    public Versioned program() {
        ProgramStore.Versioned stored = store.versioned();
        return new Versioned(stored.version(), stored.program());
    }

    /** How many clusters each part of the program means. */
    @Transactional
    public List<Selection> selections() {
        return Selection.of(store.program(), rosters.fleet());
    }

    /**
     * Effective at once, for what starts from now on; refused where somebody else has changed it meanwhile, where clusters would
     * wait for each other for ever, and where a part of it means no cluster, unless that is what was wished.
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

    /** Refuses a program that could not take the place of the stored one; stores nothing. */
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

    /** A cluster that moves counts under the limits, so it stays in the program. */
    private void refuseToForget(Roster roster) {
        List<ClusterName> forgotten = runs.active().stream()
                .map(Run::cluster)
                .filter(cluster -> roster.find(cluster).isEmpty())
                .toList();
        if (!forgotten.isEmpty()) {
            throw Refusal.conflict("These clusters are moving and would be in no wave: " + forgotten
                    + "; keep them in a wave until their runs have ended");
        }
    }

    /**
     * Takes the events of a calendar into the program.
     *
     * @param asWindow whether clusters may be worked on during its events, or must not be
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
        // What else is in the program was accepted before.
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

    /** The calendars whose events are in the program. */
    @Transactional
    public List<ImportedCalendar> calendars() {
        return ImportedCalendar.of(store.program());
    }

    /** Takes a calendar's events out of the program; refuses where there is no such calendar. */
    @Transactional
    public void removeCalendar(String name, Actor by) {
        store.lock();
        if (calendars().stream().noneMatch(calendar -> calendar.name().equals(name))) {
            throw Refusal.notFound("There is no calendar '" + name + "': ./convoy calendar list shows them");
        }
        // What else is in the program was accepted before.
        replace(ProgramChange.regardless(store.program().withoutCalendar(name)), by);
    }

    /** A calendar, the name of the window or freezes that it becomes, for which clusters, and its owner's time zone. */
    public record CalendarOrder(String text, String name, Optional<Selector> select, ZoneId zone, boolean allowEmpty) {}

    /** Every cluster of the program with its wave. */
    @Transactional
    public List<Member> members() {
        return rosters.present().members();
    }
}

package io.convoy.wave.people;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.DurationText;
import io.convoy.base.Refusal;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.HoldScope;
import io.convoy.program.decide.Roster;
import io.convoy.program.model.Member;
import io.convoy.program.selection.Subject;
import io.convoy.wave.admission.Rosters;
import io.convoy.wave.store.HoldStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets and removes holds, which pause the clusters in a scope until an operator releases them or they expire. {@code
 * ProgramStartPermission} stops the affected runs at their next safe point.
 */
@ApplicationScoped
public class Holds {

    private final HoldStore store;
    private final Rosters rosters;
    private final AuditLog audit;
    private final Clock clock;

    Holds(HoldStore store, Rosters rosters, AuditLog audit, Clock clock) {
        this.store = store;
        this.rosters = rosters;
        this.audit = audit;
        this.clock = clock;
    }

    /** An active hold, with the number of clusters that it covers. */
    public record Standing(Hold hold, long clusters) {}

    @Transactional
    public List<Standing> standing() {
        return counted(present(), rosters.present(), rosters.fleet());
    }

    /** Returns the number of active holds, without loading the clusters that they cover. */
    @Transactional
    public long count() {
        return present().size();
    }

    /** Returns the active holds that cover a cluster. */
    @Transactional
    public List<Standing> standing(ClusterName cluster) {
        Roster roster = rosters.present();
        List<Subject> fleet = rosters.fleet();
        Optional<Member> member = roster.find(cluster);
        List<Subject> subject =
                fleet.stream().filter(one -> one.name().equals(cluster)).toList();
        List<Hold> covering = present().stream()
                .filter(hold -> member.filter(hold.scope()::covers).isPresent()
                        || subject.stream().anyMatch(hold.scope()::covers))
                .toList();
        return counted(covering, roster, fleet);
    }

    private List<Hold> present() {
        Instant now = clock.instant();
        return store.all().stream().filter(hold -> hold.standsAt(now)).toList();
    }

    private static List<Standing> counted(List<Hold> holds, Roster roster, List<Subject> fleet) {
        return holds.stream()
                .map(hold -> new Standing(hold, hold.scope().count(roster, fleet)))
                .toList();
    }

    /**
     * Sets a hold. A scope without clusters is rejected unless {@code allowEmpty} is set, because the operator would
     * wrongly believe that something is held.
     */
    @Transactional
    public Standing set(HoldScope scope, String reason, Optional<Instant> until, boolean allowEmpty, Actor by) {
        Instant now = clock.instant();
        if (reason.isBlank()) {
            throw Refusal.invalid("A reason is required to set a hold", List.of());
        }
        if (until.isPresent() && !until.get().isAfter(now)) {
            throw Refusal.invalid(
                    "A hold until " + DurationText.formatInstant(until.get()) + " would already be over (it is now "
                            + DurationText.formatInstant(now) + ")",
                    List.of());
        }
        Roster roster = rosters.present();
        // Avoid loading the fleet if possible. That is slow for a large one, and operators hold hundreds of clusters in
        // a row.
        boolean isMember = scope.cluster().flatMap(roster::find).isPresent();
        List<Subject> fleet = isMember ? List.of() : rosters.fleet();
        long clusters = scope.count(roster, fleet);
        if (clusters == 0 && !allowEmpty && !scope.isProgram()) {
            throw Refusal.invalid(
                    "Nothing was held: " + scope + " has 0 clusters." + scope.meant(roster, fleet)
                            + " To set the hold anyway, use allowEmpty=true (--allow-empty)",
                    List.of());
        }
        Hold hold = new Hold(scope, reason, until, by.name(), now);
        store.save(hold);
        audit.record(
                by,
                "hold.set",
                scope.value(),
                Map.of("reason", reason, "until", until.map(Instant::toString).orElse("")));
        return new Standing(hold, clusters);
    }

    /** Removes a hold. Removing it again has no effect. */
    @Transactional
    public void remove(HoldScope scope, Actor by) {
        if (store.remove(scope)) {
            audit.record(by, "hold.removed", scope.value(), Map.of());
        }
    }
}

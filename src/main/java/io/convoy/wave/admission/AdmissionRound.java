package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.database.DatabaseFailure;
import io.convoy.execution.triggers.AdmissionDue;
import io.convoy.program.decide.Admission;
import io.convoy.program.decide.Decision;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.Thresholds;
import io.convoy.program.model.Member;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Starts the clusters that admission allows, once a second and whenever an {@link AdmissionDue} event fires.
 *
 * <p>Each plan is first checked for staleness against its cluster, outside any transaction. Admission is then decided
 * again and the run is started in one transaction that holds the program's lock.
 */
@ApplicationScoped
class AdmissionRound {

    private static final Logger LOG = Logger.getLogger(AdmissionRound.class);

    private static final Duration LOOKS_AGAIN_AFTER = Duration.ofSeconds(15);

    private final Map<ClusterName, Instant> lookAgain = new ConcurrentHashMap<>();
    private final ReentrantLock round = new ReentrantLock();
    private final Rosters rosters;
    private final Situations situations;
    private final Starts starts;
    private final ApprovedPlans plans;
    private final Clock clock;

    AdmissionRound(Rosters rosters, Situations situations, Starts starts, ApprovedPlans plans, Clock clock) {
        this.rosters = rosters;
        this.situations = situations;
        this.starts = starts;
        this.plans = plans;
        this.clock = clock;
    }

    @Scheduled(every = "1s", identity = "admission", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void go() {
        round.lock();
        try {
            look();
        } finally {
            round.unlock();
        }
    }

    /** Runs a cycle immediately, because something that affects admission has changed. */
    void onDue(@Observes AdmissionDue due) {
        go();
    }

    private void look() {
        Instant now = clock.instant();
        QuarkusTransaction.requiringNew().call(this::startable).stream()
                .filter(cluster -> !now.isBefore(lookAgain.getOrDefault(cluster, Instant.MIN)))
                .forEach(this::tryToStart);
    }

    /** Starts one cluster. A failure is logged and does not prevent other clusters from starting. */
    private void tryToStart(ClusterName cluster) {
        try {
            if (isFresh(cluster)) {
                QuarkusTransaction.requiringNew().run(() -> startIfStillAdmitted(cluster));
            }
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            lookAgain.put(cluster, clock.instant().plus(LOOKS_AGAIN_AFTER));
            LOG.errorf(e, "%s could not be started; Convoy tries again. Other clusters are not affected", cluster);
        }
    }

    /** Pauses the waves with too many failures, and then returns the clusters that may start. */
    private List<ClusterName> startable() {
        if (!starts.isAnyWaveStarted()) {
            return List.of();
        }
        Roster roster = rosters.present();
        Situation situation = situations.of(roster);
        List<Thresholds.Breach> breaches = Thresholds.breached(roster, situation);
        if (!breaches.isEmpty()) {
            starts.pause(breaches);
            situation = situations.of(roster);
        }
        return starting(roster, situation).map(Member::cluster).toList();
    }

    private static Stream<Member> starting(Roster roster, Situation situation) {
        return Admission.decide(roster, situation).stream()
                .filter(Decision.Start.class::isInstance)
                .map(Decision::member);
    }

    private void startIfStillAdmitted(ClusterName cluster) {
        starts.lock();
        Roster roster = rosters.present();
        starting(roster, situations.of(roster))
                .filter(member -> member.cluster().equals(cluster))
                .findFirst()
                .ifPresent(starts::start);
    }

    /**
     * Returns whether the cluster's plan is up to date and operators exist for all its gates. If not, the cluster is
     * neither checked nor logged again until the retry delay has passed.
     */
    private boolean isFresh(ClusterName cluster) {
        Optional<String> objection = plans.staleness(cluster).or(() -> plans.unattended(cluster));
        if (objection.isEmpty()) {
            lookAgain.remove(cluster);
            return true;
        }
        lookAgain.put(cluster, clock.instant().plus(LOOKS_AGAIN_AFTER));
        LOG.warnf("%s is not started: %s", cluster, objection.get());
        return false;
    }
}

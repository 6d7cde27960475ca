package io.convoy.kafka.throttle;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sets replication throttles, adjusts them while their copies run, and removes them.
 *
 * <ol>
 * <li>The new settings and the original values are recorded in the {@link ThrottleLedger}.
 * <li>The settings are then applied to the cluster. Entries that Convoy did not add are preserved.
 * <li>While the copies run, polls restore missing settings and adapt the rate.
 * <li>The lists of topics that no longer move are removed along the way, so that a poll does not get more expensive as
 * the migration proceeds.
 * <li>At the end exactly the recorded settings are removed and read back, and only then is the record deleted.
 * </ol>
 *
 * <p>Any Convoy instance may repeat any call, even after a crash in the middle of it.
 */
@Singleton
public class Throttling {

    private final Throttles throttles;

    public Throttling(Throttles throttles) {
        this.throttles = throttles;
    }

    /**
     * The state of a throttled copy after a poll.
     *
     * @param description the text for the step's progress
     * @param lagSample the sample with which the next poll is compared
     */
    public record Tended(String words, Optional<CopyPulse> pulse) {}

    /**
     * Throttles copies that are about to start, in addition to the running ones. Returns false if another task holds
     * the throttle's lock; the copies must not start then.
     */
    public boolean begin(ThrottleSite site, RunId run, ThrottleLists lists, long planned) {
        return throttles
                .alone(site.cluster(), () -> {
                    Optional<Throttle> held = throttles.on(site.cluster());
                    ThrottleRate rate =
                            new ThrottleRate(planned, held.map(Throttle::rate).orElse(planned));
                    return held.map(standing -> add(site, run, lists, standing, rate))
                            .orElseGet(() -> lay(site, run, lists, rate.forNextCopy()));
                })
                .isPresent();
    }

    /**
     * Adds to the existing throttle without removing anything. The entries of finished copies stay recorded: brokers
     * report old values for a while, so alternating removals and additions would make Convoy mistake its own entries
     * for external ones.
     */
    private ThrottleRate add(ThrottleSite site, RunId run, ThrottleLists lists, Throttle standing, ThrottleRate rate) {
        ThrottleSettings seen = site.live().through(ThrottleConfigs::new).read(lists.settings(), site.view());
        ThrottleSettings others = standing.without(seen);
        Throttle both = Throttle.of(run, rate.now(), lists, others).and(standing);
        keep(site.cluster(), Optional.of(standing), both);
        site.live()
                .through(ThrottleConfigs::new)
                .write(seen.changesTo(both.where(seen::knows).with(others)));
        return rate;
    }

    /** Works like {@link #adjustOrRemove}, but keeps an idle throttle because more copies will follow. */
    public Optional<Tended> tendOn(ThrottleSite site, Optional<Long> planned, Optional<CopyPulse> last, Instant now) {
        return throttles
                .on(site.cluster())
                .filter(held -> !ThrottledCopy.of(held, site.view()).isOver())
                .flatMap(held -> tend(site, planned, last, now));
    }

    /**
     * Adapts the throttle of the running copies, or removes it if no copy needs it any more.
     *
     * @param plannedRate the plan's rate; if it is empty, the current rate is used
     * @param previousSample the sample that the previous poll returned
     * @return the throttle's status; empty if there is no throttle
     */
    public Optional<Tended> tend(ThrottleSite site, Optional<Long> planned, Optional<CopyPulse> last, Instant now) {
        Optional<Throttle> standing = throttles.on(site.cluster());
        if (standing.isEmpty()) {
            return Optional.empty();
        }
        if (ThrottledCopy.of(standing.get(), site.view()).isOver()) {
            ThrottleRemoval lifting = lift(site);
            return lifting.isDone() ? Optional.empty() : Optional.of(new Tended(lifting.describe(), Optional.empty()));
        }
        return throttles
                .alone(site.cluster(), () -> tendAlone(site, planned, last, now))
                .orElseGet(() -> Optional.of(new Tended("another Convoy task is changing the throttle", last)));
    }

    private Optional<Tended> tendAlone(
            ThrottleSite site, Optional<Long> planned, Optional<CopyPulse> last, Instant now) {
        return throttles.on(site.cluster()).map(held -> {
            ThrottledCopy copy = ThrottledCopy.of(held, site.view());
            ThrottleRate standing = new ThrottleRate(planned.orElse(held.rate()), held.rate());
            if (last.filter(before -> !before.isBeatBefore(now)).isPresent() && held.covers(copy.lists())) {
                return tended(standing, last.get());
            }
            CopyPulse pulse =
                    new CopyPulse(now, site.live().through(CopyLook::new).lag(copy));
            CopyPulse before = last.orElse(pulse);
            boolean isDue = before.isBeatBefore(now);
            ThrottleRate adapted = isDue ? standing.after(before.felt(pulse, copy.othersLag())) : standing;
            return tended(lay(site, held.run(), needed(held, site).and(copy.lists()), adapted), isDue ? pulse : before);
        });
    }

    private static ThrottleLists needed(Throttle held, ThrottleSite site) {
        Set<String> moving = site.movingTopics();
        return held.where(setting -> !setting.isOfTopic() || moving.contains(setting.name()))
                .lists();
    }

    private static Tended tended(ThrottleRate rate, CopyPulse pulse) {
        String words = "throttled to " + new ByteSize(rate.now()) + " a second and broker";
        if (rate.now() < rate.planned()) {
            words += ", lowered from " + new ByteSize(rate.planned()) + " because other partitions lag";
        } else if (rate.now() > rate.planned()) {
            words += ", raised from " + new ByteSize(rate.planned()) + " because clients write that fast";
        }
        return new Tended(words, Optional.of(pulse));
    }

    private ThrottleRate lay(ThrottleSite site, RunId run, ThrottleLists lists, ThrottleRate rate) {
        Optional<Throttle> held = throttles.on(site.cluster());
        Set<ThrottleSetting> concerned = new TreeSet<>(lists.settings());
        held.map(Throttle::settings).ifPresent(concerned::addAll);
        ThrottleSettings seen = site.live().through(ThrottleConfigs::new).read(concerned, site.view());
        ThrottleSettings others = held.map(standing -> standing.without(seen)).orElse(seen);
        Throttle fresh = Throttle.of(run, rate.now(), lists, others);
        Set<ThrottleSetting> wanted = lists.settings();
        Throttle spent = held.orElse(fresh).where(setting -> setting.isOfTopic() && !wanted.contains(setting));
        // Removed entries stay recorded until a later poll sees that they are gone.
        Throttle next = held.map(standing -> fresh.and(standing.where(setting -> !seen.knows(setting))))
                .orElse(fresh)
                .and(spent.where(list -> !seen.entries(list).equals(others.entries(list))));
        Throttle intent = held.map(next::and).orElse(next);
        keep(site.cluster(), held, intent);
        site.live().through(ThrottleConfigs::new).write(spent.with(seen).changesTo(fresh.with(others)));
        keep(site.cluster(), Optional.of(intent), next);
        return rate;
    }

    private void keep(ClusterName cluster, Optional<Throttle> known, Throttle throttle) {
        if (!known.equals(Optional.of(throttle))) {
            throttles.keep(cluster, throttle);
        }
    }

    /** Removes the cluster's recorded throttle, whichever run set it, and verifies the removal. */
    public ThrottleRemoval lift(ThrottleSite site) {
        Optional<Throttle> standing = throttles.on(site.cluster());
        return standing.map(held -> throttles
                        .alone(site.cluster(), () -> liftAlone(site))
                        .orElseGet(() -> new ThrottleRemoval(held.settings(), List.of())))
                .orElse(ThrottleRemoval.NOTHING);
    }

    /**
     * Works like {@link #removeThrottle} for a caller that already holds the lock of {@link
     * ThrottleLedger#tryWithLock}.
     */
    ThrottleRemoval liftAlone(ThrottleSite site) {
        return throttles.on(site.cluster()).map(held -> lift(site, held)).orElse(ThrottleRemoval.NOTHING);
    }

    private ThrottleRemoval lift(ThrottleSite site, Throttle held) {
        ThrottleConfigs configs = site.live().through(ThrottleConfigs::new);
        ThrottleSettings seen = configs.read(held.settings(), site.view());
        // Also remove recorded settings that a broker does not report yet.
        ThrottleSettings others = held.without(seen);
        configs.write(held.where(seen::knows).with(others).changesTo(others));
        ThrottleSettings after = configs.read(held.settings(), site.view());
        Set<ThrottleSetting> standing = after.changesTo(held.without(after)).keySet();
        if (!standing.isEmpty()) {
            return new ThrottleRemoval(standing, List.of());
        }
        Throttle left = held.where(setting -> !after.knows(setting));
        if (left.settings().isEmpty()) {
            throttles.forget(site.cluster());
        } else {
            keep(site.cluster(), Optional.of(held), left);
        }
        return new ThrottleRemoval(Set.of(), left.brokers());
    }
}

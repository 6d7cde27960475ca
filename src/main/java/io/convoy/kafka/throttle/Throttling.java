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
 * Sets throttles, keeps them up while their copy goes on, and removes them.
 *
 * <ol>
 *   <li>What will be set, and what was there before, is written into {@link Throttles}.
 *   <li>Then it is set on the cluster; what others have set beside it stays.
 *   <li>While the copy goes on, each look sets again what is missing and adapts the rate.
 *   <li>Lists of topics of which nothing moves any more are taken away on the way, so that a look costs no more at the end of a
 *       move than at its beginning.
 *   <li>Afterwards exactly that is taken away, and read back; only then the record of it goes.
 * </ol>
 *
 * <p>Each call may be repeated, also after a crash in the middle of it, by any Convoy instance.
 */
@Singleton
public class Throttling {

    private final Throttles throttles;

    public Throttling(Throttles throttles) {
        this.throttles = throttles;
    }

    /** What is known of a throttled copy after a look, and the pulse with which the next is to be compared. */
    public record Tended(String words, Optional<CopyPulse> pulse) {}

    /** Throttles copies that are about to begin, beside those that go on; false where somebody else is at it, and it must not begin. */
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
     * Only adds to what stands, and asks for nothing else. What a copy needed that has ended stays on record: brokers
     * show for a while what was set before, and who took away and added in turns would take his own entries for those of others.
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

    /** The same as {@link #tend} while more copies are to come, for which a throttle stays. */
    public Optional<Tended> tendOn(ThrottleSite site, Optional<Long> planned, Optional<CopyPulse> last, Instant now) {
        return throttles
                .on(site.cluster())
                .filter(held -> !ThrottledCopy.of(held, site.view()).isOver())
                .flatMap(held -> tend(site, planned, last, now));
    }

    /**
     * Looks after the copy that goes on under a throttle; a throttle that no copy needs any more is removed.
     *
     * @param planned the plan's rate; the standing one where the plan has none
     * @param last what the last look has told to remember
     * @return empty where no throttle stands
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
        // What is taken away stays on record until a later look finds it gone.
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

    /** Removes what stands, whoever has set it, and looks whether it is gone. */
    public ThrottleRemoval lift(ThrottleSite site) {
        Optional<Throttle> standing = throttles.on(site.cluster());
        return standing.map(held -> throttles
                        .alone(site.cluster(), () -> liftAlone(site))
                        .orElseGet(() -> new ThrottleRemoval(held.settings(), List.of())))
                .orElse(ThrottleRemoval.NOTHING);
    }

    /** The same, for who is {@link Throttles#alone} already. */
    ThrottleRemoval liftAlone(ThrottleSite site) {
        return throttles.on(site.cluster()).map(held -> lift(site, held)).orElse(ThrottleRemoval.NOTHING);
    }

    private ThrottleRemoval lift(ThrottleSite site, Throttle held) {
        ThrottleConfigs configs = site.live().through(ThrottleConfigs::new);
        ThrottleSettings seen = configs.read(held.settings(), site.view());
        // Also what a broker does not show yet.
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

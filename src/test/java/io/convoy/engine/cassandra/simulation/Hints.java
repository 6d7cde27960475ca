package io.convoy.engine.cassandra.simulation;

import static io.convoy.simulation.VirtualTime.since;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Hinted handoff with Cassandra's default settings. A hint is addressed to a host id, and waits for its whole backlog. */
final class Hints {

    static final String TOTAL = "type=Storage,name=TotalHints";
    static final String SUCCEEDED = "type=HintsService,name=HintsSucceeded";
    static final Duration WINDOW = Duration.ofHours(3);

    /** Hints are flushed to their files, and dispatched, at this interval. */
    static final Duration PERIOD = Duration.ofSeconds(10);

    record Hint(Server holder, UUID target, SampleRow row, Cell cell, Instant createdAt) {}

    /** A hint has brought a deleted value to a replica, for which no hint has the deletion. */
    record StaleDelivery(Server replica, Cell value, Cell deletion) {}

    final Set<StaleDelivery> staleDeliveries = new HashSet<>();

    private final List<Hint> pending = new ArrayList<>();
    private final ServerRing ring;
    private final SampleRows rows;
    private final HintBacklogs backlogs;

    Hints(ServerRing ring, SampleRows rows, HintBacklogs backlogs) {
        this.backlogs = backlogs;
        this.ring = ring;
        this.rows = rows;
    }

    void store(Server coordinator, Server target, SampleRow row, Cell cell) {
        if (ring.findUnreachableSince(coordinator, target)
                .isBefore(VirtualTime.now().minus(WINDOW))) {
            coordinator.count(nameMetric("not_stored", target), 1);
            return;
        }
        pending.add(new Hint(coordinator, target.hostId, row, cell, VirtualTime.now()));
        coordinator.count(TOTAL, 1);
        coordinator.count(nameMetric("created", target), 1);
        if (ring.canReach(coordinator, target)) {
            VirtualTime.after(PERIOD, () -> pending.removeIf(this::deliver));
        }
    }

    /** Must be called whenever a node may have become reachable. */
    void scheduleDelivery() {
        backlogs.update();
        VirtualTime.after(PERIOD, () -> pending.removeIf(this::deliver));
    }

    void deliverFlushed() {
        pending.removeIf(hint -> since(hint.createdAt()).compareTo(PERIOD) >= 0 && deliver(hint));
    }

    static String nameMetric(String kind, Server target) {
        return "type=HintsService,name=Hints_" + kind + "-/" + target + ".7000";
    }

    /** A hint that is older than its table's {@code gc_grace_seconds} is dropped, and no counter shows that. */
    private boolean deliver(Hint hint) {
        Optional<Server> target = ring.findMember(hint.target()).filter(member -> ring.canReach(hint.holder(), member));
        if (target.isEmpty() || backlogs.exists(hint.holder(), hint.target())) {
            return false;
        }
        if (hint.cell().isOlderThan(hint.row().table.gcGrace())) {
            rows.markDamaged(hint.row());
        } else {
            if (followsTruncation(hint, target.get())) {
                rows.apply(hint.row(), target.get(), hint.cell());
                recordIfStale(hint, target.get());
            }
            hint.holder().count(SUCCEEDED, 1);
        }
        return true;
    }

    /** A truncation takes no virtual time, so a later write can have the same instant. */
    private boolean followsTruncation(Hint hint, Server target) {
        UUID table = hint.row().table.id();
        Instant truncatedAt = target.truncatedAt.getOrDefault(table, Instant.MIN);
        return hint.createdAt().equals(truncatedAt)
                ? hint.cell().isNewerThan(rows.truncations.getOrDefault(table, Cell.NONE))
                : hint.createdAt().isAfter(truncatedAt);
    }

    private void recordIfStale(Hint hint, Server target) {
        SampleRow row = hint.row();
        if (hint.cell().isValue() && row.readOn(target).equals(hint.cell())) {
            row.deletions.stream()
                    .filter(deletion -> deletion.isNewerThan(hint.cell())
                            && listCarrying(row, deletion, target).findAny().isEmpty())
                    .forEach(deletion -> staleDeliveries.add(new StaleDelivery(target, hint.cell(), deletion)));
        }
    }

    void loseUnflushed(Server server) {
        lose(hint -> hint.holder().equals(server) && since(hint.createdAt()).compareTo(PERIOD) < 0);
    }

    void lose(Predicate<Hint> selection) {
        pending.stream().filter(selection).map(Hint::row).forEach(rows::markDamaged);
        pending.removeIf(selection);
        backlogs.update();
    }

    /** A node that is decommissioned gives its hints to another. */
    void transfer(Server from, Server to) {
        backlogs.transfer(from, to);
        pending.replaceAll(hint -> hint.holder().equals(from)
                ? new Hint(to, hint.target(), hint.row(), hint.cell(), hint.createdAt())
                : hint);
        scheduleDelivery();
    }

    Stream<Server> listTargetsOf(Server holder) {
        Stream<UUID> sampled =
                pending.stream().filter(hint -> hint.holder().equals(holder)).map(Hint::target);
        return Stream.concat(sampled, backlogs.listTargetsOf(holder))
                .distinct()
                .flatMap(target -> ring.findMember(target).stream());
    }

    /** Lists the hints that will bring this version of a row, or a newer one, to a replica. */
    Stream<Hint> listCarrying(SampleRow row, Cell cell, Server replica) {
        return pending.stream()
                .filter(hint -> hint.row().equals(row)
                        && hint.target().equals(replica.hostId)
                        && !cell.isNewerThan(hint.cell()));
    }
}

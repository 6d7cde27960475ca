package io.convoy.program.cost.estimate;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.SourcePart;
import io.convoy.program.cost.prices.Amount;
import io.convoy.program.cost.prices.Location;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.sizing.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What one cluster costs before, during and after its migration. The wave and the migration's start and end are present
 * only if the cluster is scheduled.
 */
public record ClusterCost(
        ClusterName cluster, Optional<String> wave, Optional<Instant> start, Optional<Instant> end, Costs costs) {
    private static final double MONTHS_PER_WEEK = 7 * 24 / PriceList.HOURS_PER_MONTH;

    /**
     * Estimates the costs of a cluster.
     *
     * @param cluster the inventory entry as it was before the migration, with both the old datacenters and the target
     */
    public static ClusterCost estimate(Cluster cluster, Optional<MoveDates> dates, PriceList prices, Instant now) {
        List<TargetDatacenter> targets =
                cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
        Function<Boolean, Amount> priceOld = isRetired -> Amount.sum(cluster.datacenters().stream()
                .filter(old -> cluster.replacedDatacenters().contains(old) == isRetired)
                .map(old -> priceDatacenter(cluster, old, old, prices)));
        Amount retired = SourcePart.of(cluster).isPresent()
                ? Amount.unknown("share of " + cluster.name() + " in the price of its source")
                : priceOld.apply(true);
        Amount kept = priceOld.apply(false);
        Amount added = ExistingTarget.of(cluster).isPresent()
                ? Amount.unknown("price of the existing target of " + cluster.name())
                : Amount.sum(targets.stream()
                        .map(target ->
                                priceDatacenter(cluster, target.datacenter(), cluster.findSourceOf(target), prices)));
        Amount saving = retired.minus(added);
        Optional<Instant> start = dates.flatMap(MoveDates::start);
        Optional<Instant> end = dates.flatMap(MoveDates::end);
        Amount overlap = start.isPresent() && end.isPresent()
                ? added.times(monthsBetween(start.get(), end.get()))
                : Amount.unknown("dates of clusters that are not scheduled to end");
        Amount delayed = start.filter(now::isAfter).isPresent() ? retired : saving;
        boolean hasEnded = end.filter(now::isAfter).isPresent();
        return new ClusterCost(
                cluster.name(),
                dates.map(MoveDates::wave),
                start,
                end,
                new Costs(
                        retired.plus(kept),
                        retired.plus(kept).plus(added),
                        kept.plus(added),
                        saving,
                        targets.isEmpty() ? Amount.ZERO : overlap,
                        Amount.sum(targets.stream().map(target -> priceTransfer(cluster, target, prices))),
                        hasEnded || dates.isEmpty() ? Amount.ZERO : delayed.times(MONTHS_PER_WEEK)));
    }

    /** Returns the price of the machines and disks that the migration retires, for a period. */
    public static Amount priceRetiredNodes(Cluster cluster, Duration period, PriceList prices) {
        return Amount.sum(cluster.replacedDatacenters().stream().map(old -> priceDatacenter(cluster, old, old, prices)))
                .times(toMonths(period));
    }

    /**
     * Returns the monthly price of a datacenter's machines and attached disks. Only nodes without a local disk get an
     * attached one, which is sized for today's data without room for growth, unless the target states its size.
     *
     * @param source the existing datacenter whose data is stored; {@code datacenter} itself unless that is a new one
     */
    private static Amount priceDatacenter(Cluster cluster, Datacenter datacenter, Datacenter source, PriceList prices) {
        Location location = Location.of(datacenter);
        List<Node> nodes = datacenter.nodes(cluster.name());
        Amount machines = Amount.sum(Stream.concat(nodes.stream(), datacenter.controllerNodes(cluster.name()).stream())
                .map(node -> node.nodeSize()
                        .map(type -> prices.priceMachine(location, type))
                        .orElseGet(() -> Amount.unknown("machine types of " + cluster.name()))));
        Optional<ByteSize> ordered = cluster.findSuccessorOf(source.name())
                .filter(planned -> planned.datacenter().equals(datacenter))
                .flatMap(TargetDatacenter::diskSize);
        if (ordered.isPresent()) {
            return machines.plus(
                    prices.priceDisk(location, (double) ordered.get().bytes() * nodes.size()));
        }
        long withoutDisk = datacenter
                .nodeSizes()
                .flatMap(type -> prices.catalogue().findType(location, type).stream())
                .filter(type -> type.localDiskGb().isEmpty())
                .count();
        Amount disks = Workload.of(cluster, source)
                .diskBytes()
                .map(bytes -> prices.priceDisk(location, bytes))
                .orElseGet(() -> unknownDataSize(cluster));
        return machines.plus(disks.times((double) withoutDisk / nodes.size()));
    }

    /**
     * Returns the price of the network traffic that copies the data to a new datacenter. A Cassandra rebuild transfers
     * every replica, whereas Kafka is assumed to transfer one replica of each partition. The strategy
     * {@code kafka-drain-out} copies nothing, because consumers read the old cluster until it is drained.
     */
    private static Amount priceTransfer(Cluster cluster, TargetDatacenter target, PriceList prices) {
        if (cluster.target()
                .filter(found -> found.strategy().equals("kafka-drain-out"))
                .isPresent()) {
            return Amount.ZERO;
        }
        Datacenter source = cluster.findSourceOf(target);
        Workload workload = Workload.of(cluster, source);
        int divisor =
                switch (cluster.kind()) {
                    case CASSANDRA -> 1;
                    case KAFKA -> workload.replicas();
                };
        return workload.dataBytes()
                .map(bytes ->
                        prices.priceTransfer(Location.of(source), Location.of(target.datacenter()), bytes / divisor))
                .orElseGet(() -> unknownDataSize(cluster));
    }

    private static Amount unknownDataSize(Cluster cluster) {
        return Amount.unknown("data size of " + cluster.name());
    }

    /** Returns whether all old and new nodes and disks have a price. */
    public boolean hasAllPrices() {
        return costs.during().unknown().isEmpty();
    }

    /**
     * Returns what the cluster adds to sums. If it lacks a price, it adds only the names of what is missing. Otherwise,
     * a cluster whose new side has no price would look like a saving.
     */
    ClusterCost toSummand() {
        if (hasAllPrices()) {
            return this;
        }
        Amount missing = new Amount(0, costs.during().unknown());
        return new ClusterCost(
                cluster, wave, start, end, new Costs(missing, missing, missing, missing, missing, missing, missing));
    }

    /** Returns what the cluster's nodes cost in a period. */
    Amount priceNodes(Instant from, Instant until) {
        Instant moveStart = clamp(start.orElse(until), from, until);
        Instant moveEnd = clamp(end.orElse(until), moveStart, until);
        return costs.before()
                .times(monthsBetween(from, moveStart))
                .plus(costs.during().times(monthsBetween(moveStart, moveEnd)))
                .plus(costs.after().times(monthsBetween(moveEnd, until)));
    }

    /** Returns the whole cost of copying the data if the migration starts in the period, and zero otherwise. */
    Amount priceTransferIn(Instant from, Instant until) {
        return start.filter(time -> !time.isBefore(from) && time.isBefore(until))
                        .isPresent()
                ? costs.transfer()
                : Amount.ZERO;
    }

    private static Instant clamp(Instant time, Instant earliest, Instant latest) {
        return Collections.min(List.of(Collections.max(List.of(time, earliest)), latest));
    }

    private static double monthsBetween(Instant from, Instant until) {
        return toMonths(Duration.between(from, until));
    }

    private static double toMonths(Duration period) {
        return period.toSeconds() / 3600.0 / PriceList.HOURS_PER_MONTH;
    }
}

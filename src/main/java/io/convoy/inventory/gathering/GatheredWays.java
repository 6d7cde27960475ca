package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the {@code access} and {@code metadata} sections of one cluster. Each row may contribute some of the
 * addresses.
 */
final class GatheredWays {

    /** The maximum number of contact points to keep. A few are enough to discover the other nodes. */
    private static final int MOST_CONTACT_POINTS = 6;

    private static final int MOST_SERVERS = 20;

    private final Facts metadata;
    private final Map<String, Item> contactPoints = new LinkedHashMap<>();
    private final Map<String, Item> zookeeper = new LinkedHashMap<>();

    GatheredWays(String subject, Problems problems) {
        this.metadata = new Facts(subject, problems);
    }

    void add(FactRow row) {
        row.copy(Column.METADATA, metadata, "mode");
        row.copy(Column.CHROOT, metadata, "chroot");
        row.fact(Column.CONTACT_POINTS).ifPresent(fact -> collect(fact, contactPoints, MOST_CONTACT_POINTS));
        row.fact(Column.ZOOKEEPER).ifPresent(fact -> collect(fact, zookeeper, MOST_SERVERS));
    }

    private static void collect(Scalar fact, Map<String, Item> addresses, int most) {
        for (String address : List.of(fact.text().split("[,;\\s]+"))) {
            if (addresses.size() < most && !address.isEmpty()) {
                addresses.putIfAbsent(address, new Scalar(fact.place(), address));
            }
        }
    }

    Optional<Item> access(Place place) {
        return contactPoints.isEmpty()
                ? Optional.empty()
                : Optional.of(new Mapping(place, Map.of("contactPoints", list(place, contactPoints)), Map.of()));
    }

    Optional<Item> metadata(Place place) {
        Map<String, Entry> entries = new LinkedHashMap<>(metadata.entries());
        if (!zookeeper.isEmpty()) {
            entries.put("servers", list(place, zookeeper));
            entries.putIfAbsent("mode", new Entry(place, new Scalar(place, "zookeeper")));
        }
        return entries.isEmpty() ? Optional.empty() : Optional.of(new Mapping(place, entries, Map.of()));
    }

    private static Entry list(Place place, Map<String, Item> items) {
        return new Entry(place, new Sequence(place, List.copyOf(items.values())));
    }
}

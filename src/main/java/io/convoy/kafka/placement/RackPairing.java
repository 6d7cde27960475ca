package io.convoy.kafka.placement;

import io.convoy.kafka.model.Broker;
import io.convoy.kafka.model.BrokerId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Pairs each source rack with a destination rack: the rack of the same name if there is one, otherwise the next
 * unpaired rack.
 */
final class RackPairing {

    private final Map<BrokerId, Broker> brokers;
    private final Map<String, Integer> pairs = new HashMap<>();

    RackPairing(SourceAndDestination sides, Roster roster) {
        brokers = sides.all();
        List<String> sources = sides.sources().stream()
                .flatMap(broker -> broker.rack().stream())
                .distinct()
                .sorted()
                .toList();
        sources.stream()
                .filter(roster.racks()::contains)
                .forEach(rack -> pairs.put(rack, roster.racks().indexOf(rack)));
        Iterator<String> free =
                roster.racks().stream().filter(rack -> !sources.contains(rack)).iterator();
        sources.stream()
                .filter(rack -> !pairs.containsKey(rack) && free.hasNext())
                .forEach(rack -> pairs.put(rack, roster.racks().indexOf(free.next())));
    }

    /** Returns the index of the destination rack that is paired with this source broker's rack. */
    Optional<Integer> of(BrokerId source) {
        return Optional.ofNullable(brokers.get(source))
                .flatMap(Broker::rack)
                .flatMap(rack -> Optional.ofNullable(pairs.get(rack)));
    }
}

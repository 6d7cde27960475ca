package io.convoy.inventory.binding;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a cluster's {@link Access} from request parameters instead of a file, with the same keys and checks as the
 * inventory's {@code access} section.
 */
public final class AccessReader {

    private AccessReader() {}

    /**
     * Returns the access settings for one contact point.
     *
     * @param keys the settings; nested keys are joined by a dot, as in {@code jmx.port}
     * @throws Refusal if the settings are invalid; each problem points to its key
     */
    public static Access read(Endpoint address, Kind kind, Map<String, String> keys) {
        Place place = Place.root(0, 0);
        Map<String, Entry> entries = new LinkedHashMap<>();
        Item addresses = new Sequence(place, List.of(new Scalar(place.child("address"), address.toString())));
        entries.put("contactPoints", new Entry(place, addresses));
        Map<String, Map<String, Entry>> groups = new LinkedHashMap<>();
        keys.forEach((key, value) -> {
            int dot = key.indexOf('.');
            Place at = dot < 0 ? place : place.child(key.substring(0, dot));
            Place own = at.child(key.substring(dot + 1));
            (dot < 0 ? entries : groups.computeIfAbsent(key.substring(0, dot), group -> new LinkedHashMap<>()))
                    .put(key.substring(dot + 1), new Entry(own, new Scalar(own, value)));
        });
        groups.forEach((group, members) ->
                entries.put(group, new Entry(place.child(group), new Mapping(place.child(group), members, Map.of()))));
        Problems problems = new Problems();
        return new AccessBinder(problems)
                .bind(new Mapping(place, entries, Map.of()), Optional.of(kind))
                .filter(access -> problems.count() == 0)
                .orElseThrow(() -> Refusal.invalid(
                        "The inventory does not say clearly how to access this cluster",
                        problems.refusal().problems()));
    }
}

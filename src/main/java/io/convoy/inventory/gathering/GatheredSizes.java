package io.convoy.inventory.gathering;

import io.convoy.base.ByteSize;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Determines a cluster's data size: the stated size if there is one, or else the sum of its nodes' loads. */
final class GatheredSizes {

    private final Facts own;
    private final Problems problems;
    private final List<Scalar> ofHosts = new ArrayList<>();
    private final Set<String> told = new HashSet<>();
    private long loads;

    GatheredSizes(String subject, Problems problems) {
        this.own = new Facts(subject, problems);
        this.problems = problems;
    }

    void add(FactRow row) {
        row.fact(Column.LOAD).filter(load -> isNew(row)).ifPresent(load -> loads += bytes(load));
        row.fact(Column.DATA_SIZE).ifPresent(size -> {
            if (row.isHost() && row.isOfTable()) {
                ofHosts.add(size);
            } else {
                own.add("dataSize", size);
            }
        });
    }

    /**
     * Returns false if the row's host has been counted already. The import may hold output from every node, and each
     * output lists all nodes.
     */
    private boolean isNew(FactRow row) {
        return !row.isHost() || told.add(row.text(Column.ADDRESS) + " " + row.text(Column.HOST));
    }

    Optional<Scalar> total(Place place) {
        addHosts();
        if (own.has("dataSize")) {
            return own.entries().values().stream()
                    .map(entry -> (Scalar) entry.value())
                    .findFirst();
        }
        return loads == 0 ? Optional.empty() : Optional.of(new Scalar(place, loads + "B"));
    }

    /**
     * Interprets the {@code data_size} of host rows. If all hosts have the same value, it is the cluster's size;
     * otherwise the values are summed.
     */
    private void addHosts() {
        if (ofHosts.isEmpty() || own.has("dataSize")) {
            return;
        }
        Scalar first = ofHosts.get(0);
        if (ofHosts.stream().allMatch(size -> size.text().equals(first.text()))) {
            if (ofHosts.size() > 1) {
                problems.notes()
                        .guessed(first.place(), "data_size is the same for all hosts: it is the whole cluster's");
            }
            own.add("dataSize", first);
        } else {
            problems.notes().guessed(first.place(), "data_size differs from host to host: the cluster has their sum");
            ofHosts.forEach(size -> loads += bytes(size));
        }
    }

    private long bytes(Scalar size) {
        return problems.attempt(size.place(), () -> ByteSize.parse(size.text()))
                .map(ByteSize::bytes)
                .orElse(0L);
    }
}

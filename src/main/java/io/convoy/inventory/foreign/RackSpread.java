package io.convoy.inventory.foreign;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Distributes a number of nodes over racks as Kubernetes operators and providers do: as evenly as possible, with the
 * remainder in the first racks.
 */
public record RackSpread(int nodes, List<String> racks) {

    /**
     * Distributes nodes over racks of which only the number is known, usually from the replication factor. The racks
     * are named {@code rack1}, {@code rack2} and so on.
     */
    public static RackSpread over(int nodes, int racks) {
        return new RackSpread(
                nodes,
                IntStream.rangeClosed(1, Math.min(Math.max(1, racks), Math.max(1, Math.min(nodes, 100))))
                        .mapToObj(number -> "rack" + number)
                        .toList());
    }

    /**
     * Adds one row for each rack that has nodes.
     *
     * @param fillCommonColumns sets the columns that are the same for all racks
     */
    public void addTo(Gathering gathering, Place place, Consumer<FactRow> rest) {
        for (int i = 0; i < racks.size(); i++) {
            int here = nodes / racks.size() + (i < nodes % racks.size() ? 1 : 0);
            if (here > 0) {
                FactRow row =
                        FactRow.ofTool(place).with(Column.RACK, racks.get(i)).with(Column.NODES, String.valueOf(here));
                rest.accept(row);
                gathering.add(row);
            }
        }
    }
}

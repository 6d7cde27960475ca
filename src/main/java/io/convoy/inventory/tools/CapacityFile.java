package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;

/** Reads the list of brokers from Cruise Control's {@code capacity.json}. */
final class CapacityFile implements DocumentTool {

    /** The broker id of the default entry, which applies to all brokers that the file does not list. */
    private static final String ANY = "-1";

    @Override
    public ImportFormat format() {
        return ImportFormat.CAPACITY;
    }

    @Override
    public boolean knows(Part document) {
        return document.has("brokerCapacities");
    }

    @Override
    public void read(Part document, Gathering gathering) {
        for (Part broker : document.at("brokerCapacities").all()) {
            String id = broker.at("brokerId").text();
            if (id.equals(ANY)) {
                gathering.problems().notes().left(broker.place(), "the capacity of brokers that are not named");
            } else {
                gathering.add(FactRow.ofTool(broker.place())
                        .with(Column.KIND, "kafka")
                        .with(Column.HOST, "broker-" + id));
            }
        }
        gathering.problems().notes().left(document.place(), "capacities themselves: an inventory has machine types");
    }
}

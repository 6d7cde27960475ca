package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.ResourceTags;
import io.convoy.inventory.gathering.FactCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the output of {@code aws ec2 describe-instances}. */
final class Ec2InstancesReader implements DocumentFormatReader {

    private static final Set<String> TERMINATED_STATES = Set.of("shutting-down", "terminated");

    @Override
    public ImportFormat format() {
        return ImportFormat.EC2;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return document.has("Reservations") || document.has("InstanceId");
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        List<CloudMachine> machines = new ArrayList<>();
        Stream<DocumentNode> instances = document.has("InstanceId")
                ? Stream.of(document)
                : document.get("Reservations").elements().stream()
                        .flatMap(reservation -> reservation.get("Instances").elements().stream());
        instances.forEach(instance -> {
            // AWS still lists an instance for an hour after its termination.
            if (TERMINATED_STATES.contains(instance.getPath("State", "Name").text())) {
                collector.problems().notes().addIgnored(instance.location(), "an instance that was terminated");
            } else {
                machines.add(toMachine(instance));
            }
        });
        CloudMachine.addRows(collector, machines);
    }

    private static CloudMachine toMachine(DocumentNode instance) {
        return new CloudMachine(
                "aws",
                instance.get("Name"),
                instance.get("PrivateIpAddress"),
                instance.getPath("Placement", "AvailabilityZone"),
                instance.get("InstanceType"),
                ResourceTags.of(instance.get("Tags")),
                "");
    }
}

package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.ResourceTags;
import io.convoy.inventory.gathering.FactCollector;
import java.util.stream.Stream;

/** Reads the output of {@code aws ec2 describe-instances}. */
final class Ec2InstancesReader implements DocumentFormatReader {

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

        Stream<DocumentNode> instances = document.has("InstanceId")
                ? Stream.of(document)
                : document.get("Reservations").elements().stream()
                        .flatMap(reservation -> reservation.get("Instances").elements().stream());
        CloudMachine.addRows(
                collector, instances.map(Ec2InstancesReader::toMachine).toList());
    }

    private static CloudMachine toMachine(DocumentNode instance) {
        return new CloudMachine(
                "aws",
                instance.get("Name"),
                instance.get("PrivateIpAddress"),
                instance.getPath("Placement", "AvailabilityZone"),
                instance.get("InstanceType"),
                ResourceTags.of(instance.get("Tags")),
                "",
                instance.getPath("State", "Name").text());
    }
}

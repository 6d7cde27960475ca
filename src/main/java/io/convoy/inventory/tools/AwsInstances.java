package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.Tags;
import io.convoy.inventory.gathering.Gathering;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the output of {@code aws ec2 describe-instances}. */
final class AwsInstances implements DocumentTool {

    private static final Set<String> GONE = Set.of("shutting-down", "terminated");

    @Override
    public ImportFormat format() {
        return ImportFormat.EC2;
    }

    @Override
    public boolean knows(Part document) {
        return document.has("Reservations") || document.has("InstanceId");
    }

    @Override
    public void read(Part document, Gathering gathering) {
        List<Machines> machines = new ArrayList<>();
        Stream<Part> instances = document.has("InstanceId")
                ? Stream.of(document)
                : document.at("Reservations").all().stream()
                        .flatMap(reservation -> reservation.at("Instances").all().stream());
        instances.forEach(instance -> {
            // AWS still lists an instance for an hour after its termination.
            if (GONE.contains(instance.in("State", "Name").text())) {
                gathering.problems().notes().left(instance.place(), "an instance that was terminated");
            } else {
                machines.add(machine(instance));
            }
        });
        Machines.addTo(gathering, machines);
    }

    private static Machines machine(Part instance) {
        return new Machines(
                "aws",
                instance.at("Name"),
                instance.at("PrivateIpAddress"),
                instance.in("Placement", "AvailabilityZone"),
                instance.at("InstanceType"),
                Tags.of(instance.at("Tags")),
                "");
    }
}

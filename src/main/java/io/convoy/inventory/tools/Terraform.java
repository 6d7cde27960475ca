package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.Tags;
import io.convoy.inventory.gathering.Gathering;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads Terraform state files and the output of {@code terraform show -json}. */
final class Terraform implements DocumentTool {

    @Override
    public ImportFormat format() {
        return ImportFormat.TERRAFORM;
    }

    @Override
    public boolean knows(Part document) {
        return document.has("terraform_version", "format_version")
                || (document.has("resources") && document.has("lineage", "serial"));
    }

    @Override
    public void read(Part document, Gathering gathering) {
        Set<String> others = new TreeSet<>();
        List<Machines> machines = new ArrayList<>();
        for (Part resource : document.at("resources").all()) {
            for (Part instance : resource.at("instances").all()) {
                read(resource, instance.at("attributes"), gathering, machines, others);
            }
        }
        Deque<Part> modules = new ArrayDeque<>();
        modules.add((document.has("values") ? document.at("values") : document.at("planned_values")).at("root_module"));
        while (!modules.isEmpty()) {
            Part module = modules.remove();
            module.at("resources")
                    .all()
                    .forEach(resource -> read(resource, resource.at("values"), gathering, machines, others));
            modules.addAll(module.at("child_modules").all());
        }
        Machines.addTo(gathering, machines);
        if (!others.isEmpty()) {
            gathering
                    .problems()
                    .notes()
                    .left(document.place(), "resources of other types: " + String.join(", ", others));
        }
    }

    private static void read(
            Part resource, Part values, Gathering gathering, List<Machines> machines, Set<String> others) {
        String type = resource.at("type").text();
        if (resource.at("mode").text().equals("data")) {
            return;
        }
        String module = resource.at("module", "address").text();
        if (type.startsWith("instaclustr_") && new InstaclustrClusters().knows(values)) {
            new InstaclustrClusters().read(values, gathering);
            return;
        }
        switch (type) {
            case "aws_msk_cluster" -> MskClusters.terraform(values, gathering);
            case "aws_instance", "aws_spot_instance_request" ->
                machines.add(
                        machine("aws", module, values, values.at("private_ip"), "availability_zone", "instance_type"));
            case "google_compute_instance" ->
                machines.add(machine(
                        "gcp",
                        module,
                        values,
                        first(values.at("network_interface")).at("network_ip"),
                        "zone",
                        "machine_type"));
            case "azurerm_linux_virtual_machine" ->
                machines.add(machine("azure", module, values, values.at("private_ip_address"), "location", "size"));
            default -> others.add(type);
        }
    }

    private static Machines machine(
            String provider, String module, Part values, Part address, String zone, String type) {
        return new Machines(
                provider,
                values.at("name"),
                address,
                values.at(zone),
                values.at(type),
                Tags.of(values.at("tags", "labels"), values.at("tags_all")),
                module);
    }

    private static Part first(Part list) {
        return list.all().stream().findFirst().orElse(list);
    }
}

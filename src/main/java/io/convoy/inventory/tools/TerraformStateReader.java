package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.foreign.ResourceTags;
import io.convoy.inventory.gathering.FactCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads Terraform state files and the output of {@code terraform show -json}. */
final class TerraformStateReader implements DocumentFormatReader {

    @Override
    public ImportFormat format() {
        return ImportFormat.TERRAFORM;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return document.has("terraform_version", "format_version")
                || (document.has("resources") && document.has("lineage", "serial"));
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        Set<String> skippedTypes = new TreeSet<>();
        List<CloudMachine> machines = new ArrayList<>();
        for (DocumentNode resource : document.get("resources").elements()) {
            for (DocumentNode instance : resource.get("instances").elements()) {
                readResource(resource, instance.get("attributes"), collector, machines, skippedTypes);
            }
        }
        Deque<DocumentNode> modules = new ArrayDeque<>();
        modules.add(
                (document.has("values") ? document.get("values") : document.get("planned_values")).get("root_module"));
        while (!modules.isEmpty()) {
            DocumentNode module = modules.remove();
            module.get("resources")
                    .elements()
                    .forEach(resource ->
                            readResource(resource, resource.get("values"), collector, machines, skippedTypes));
            modules.addAll(module.get("child_modules").elements());
        }
        CloudMachine.addRows(collector, machines);
        if (!skippedTypes.isEmpty()) {
            collector
                    .problems()
                    .notes()
                    .addIgnored(document.location(), "resources of other types: " + String.join(", ", skippedTypes));
        }
    }

    private static void readResource(
            DocumentNode resource,
            DocumentNode values,
            FactCollector collector,
            List<CloudMachine> machines,
            Set<String> skippedTypes) {
        String type = resource.get("type").text();
        if (resource.get("mode").text().equals("data")) {
            skippedTypes.add("data." + type);
            return;
        }
        String module = resource.get("module", "address").text();
        if (type.startsWith("instaclustr_") && new InstaclustrClusterReader().canRead(values)) {
            new InstaclustrClusterReader().read(values, collector);
            return;
        }
        switch (type) {
            case "aws_msk_cluster" -> MskClusterReader.readTerraformResource(values, collector);
            case "aws_instance", "aws_spot_instance_request" ->
                machines.add(toMachine(
                        "aws", module, values, values.get("private_ip"), "availability_zone", "instance_type"));
            case "google_compute_instance" ->
                machines.add(toMachine(
                        "gcp",
                        module,
                        values,
                        firstElement(values.get("network_interface")).get("network_ip"),
                        "zone",
                        "machine_type"));
            case "azurerm_linux_virtual_machine" ->
                machines.add(toMachine("azure", module, values, values.get("private_ip_address"), "location", "size"));
            default -> skippedTypes.add(type);
        }
    }

    private static CloudMachine toMachine(
            String provider, String module, DocumentNode values, DocumentNode address, String zoneKey, String typeKey) {
        return new CloudMachine(
                provider,
                values.get("name"),
                address,
                values.get(zoneKey),
                values.get(typeKey),
                ResourceTags.of(values.get("tags"), values.get("labels"), values.get("tags_all")),
                module,
                values.get("instance_state", "current_status").text());
    }

    private static DocumentNode firstElement(DocumentNode list) {
        return list.elements().stream().findFirst().orElse(list);
    }
}

package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The definitions of K8ssandra's own resources, as its charts install them. */
final class CustomResources {

    private CustomResources() {}

    static List<ObjectNode> definitions() {
        YAMLMapper yaml = new YAMLMapper();
        List<ObjectNode> definitions = new ArrayList<>();
        try (InputStream packed = CustomResources.class.getResourceAsStream("custom-resources.zip");
                ZipInputStream files = new ZipInputStream(Objects.requireNonNull(packed))) {
            for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                if (file.getName().endsWith(".yaml")) {
                    ObjectNode definition = (ObjectNode) yaml.readTree(files.readAllBytes());
                    loosen(definition.path("spec"));
                    definitions.add(definition);
                }
            }
            return definitions;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A configuration that may be an object as well as a text: K8ssandra's own installation loosens it too. */
    private static void loosen(JsonNode node) {
        node.forEach(CustomResources::loosen);
        if (node instanceof ObjectNode schema
                && schema.has("x-kubernetes-preserve-unknown-fields")
                && schema.path("format").asText().equals("byte")) {
            schema.remove(List.of("type", "format"));
        }
    }
}

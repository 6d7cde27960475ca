package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Loads the definitions (CRDs) of K8ssandra's resources. They come from the directory that the system property {@code
 * convoy.lab.crds} names, and without that property from the lab's minimal ones.
 */
public final class K8ssandraCrds {

    private static final YAMLMapper YAML = new YAMLMapper();

    private K8ssandraCrds() {}

    public static List<ObjectNode> loadDefinitions() {
        String directory = System.getProperty("convoy.lab.crds", "");
        return directory.isEmpty() ? readMinimal() : readDirectory(Path.of(directory));
    }

    public static List<ObjectNode> readMinimal() {
        try (InputStream file =
                Objects.requireNonNull(K8ssandraCrds.class.getResourceAsStream("custom-resources.yaml"))) {
            return YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(file).readAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a directory with one definition in each {@code *.yaml} file. */
    public static List<ObjectNode> readDirectory(Path directory) {
        List<ObjectNode> definitions = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.yaml")) {
            for (Path file : files) {
                ObjectNode definition = YAML.readValue(file.toFile(), ObjectNode.class);
                relaxByteFields(definition.path("spec"));
                definitions.add(definition);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The resource definitions in " + directory + " cannot be read", e);
        }
        return definitions;
    }

    /**
     * Removes the type restriction from the CRD schema's free-form fields, which are declared as base64 strings, so
     * that they also accept objects. K8ssandra's own installation does the same.
     */
    private static void relaxByteFields(JsonNode node) {
        node.forEach(K8ssandraCrds::relaxByteFields);
        if (node instanceof ObjectNode schema
                && schema.has("x-kubernetes-preserve-unknown-fields")
                && schema.path("format").asText().equals("byte")) {
            schema.remove(List.of("type", "format"));
        }
    }
}

package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Gathering;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The readers for all supported external formats. A format is recognised by a file's content, not by its name. */
public final class Tools {

    /** The readers for command output, which is distinctive enough to be tried first. */
    private static final List<TextTool> PRINTERS = List.of(new NodetoolOutput(), new TopicDescriptions());

    /**
     * The readers for simple line-based formats. They are tried late, because a YAML document may contain similar
     * lines.
     */
    private static final List<TextTool> WRITERS = List.of(new ServerProperties(), new AnsibleIni());

    private static final List<DocumentTool> DOCUMENTS = List.of(
            new CassandraResources(),
            new KafkaResources(),
            new Terraform(),
            new MskClusters(),
            new AwsInstances(),
            new CapacityFile(),
            new ComposeFile(),
            new InstaclustrClusters(),
            new AnsibleYaml(),
            new AnsibleVariables());

    private Tools() {}

    /** Returns whether the text holds variables for hosts that another file lists. It must be read before that file. */
    public static boolean isAboutHosts(String text) {
        return AnsibleVariables.isOne(text);
    }

    /** Reads the terminal output of a command and returns its format; empty if the format is not recognised. */
    public static Optional<ImportFormat> readPrinted(String text, Gathering gathering) {
        return read(PRINTERS, text, gathering);
    }

    /** Reads a line-based configuration file and returns its format; empty if the format is not recognised. */
    public static Optional<ImportFormat> readLines(String text, Gathering gathering) {
        return read(WRITERS, text, gathering);
    }

    private static Optional<ImportFormat> read(List<TextTool> tools, String text, Gathering gathering) {
        Optional<TextTool> found =
                tools.stream().filter(tool -> tool.knows(text)).findFirst();
        found.ifPresent(tool -> tool.read(text, gathering));
        return found.map(TextTool::format);
    }

    /** Reads each document of a file with the matching reader, and returns the formats that were recognised. */
    public static Set<ImportFormat> readDocuments(List<Item> documents, Gathering gathering) {
        Set<ImportFormat> formats = EnumSet.noneOf(ImportFormat.class);
        List<Part> unknown = new ArrayList<>();
        for (Part document : documents.stream()
                .flatMap(item -> parts(new Part(item)).stream())
                .toList()) {
            Optional<DocumentTool> found =
                    DOCUMENTS.stream().filter(tool -> tool.knows(document)).findFirst();
            found.ifPresentOrElse(tool -> tool.read(document, gathering), () -> unknown.add(document));
            found.map(DocumentTool::format).ifPresent(formats::add);
        }
        if (!formats.isEmpty()) {
            unknown.forEach(document -> gathering
                    .problems()
                    .notes()
                    .left(document.place(), "'" + document.at("kind", "name").text() + "' describes no cluster"));
        }
        return formats;
    }

    /**
     * Returns the elements of a Kubernetes {@code List} or of a plain list from an API, or else the document itself.
     */
    private static List<Part> parts(Part document) {
        if (document.item() instanceof Item.Sequence) {
            return document.all();
        }
        return document.at("kind").text().endsWith("List")
                ? document.at("items").all()
                : List.of(document);
    }
}

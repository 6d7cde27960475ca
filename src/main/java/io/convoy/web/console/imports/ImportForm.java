package io.convoy.web.console.imports;

import io.convoy.common.base.Json;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.binding.SourceFile;
import io.convoy.inventory.importer.merge.Column;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jboss.resteasy.reactive.server.multipart.FormValue;
import org.jboss.resteasy.reactive.server.multipart.MultipartFormDataInput;

/**
 * The content of the form that imports an inventory file. After the first upload, the form carries the file in a hidden
 * field, so that the user need not choose it again.
 *
 * @param fields the text of each input that is not blank, by name, except for the inputs that hold the file
 */
record ImportForm(String fileName, SourceFile file, SortedMap<String, String> fields) {

    /** The columns for which the form takes a value that applies to every row. */
    static final List<Column> DEFAULTABLE_COLUMNS = List.of(
            Column.CLUSTER,
            Column.KIND,
            Column.VERSION,
            Column.PROVIDER,
            Column.REGION,
            Column.NODES,
            Column.ENVIRONMENT,
            Column.TIER,
            Column.TEAM);

    /** Reads a submitted form. A newly chosen file replaces the one that the form carries from an earlier request. */
    static ImportForm read(MultipartFormDataInput input) {
        SortedMap<String, String> fields = new TreeMap<>();
        input.getValues().forEach((name, values) -> values.stream()
                .filter(value ->
                        name != null && !value.isFileItem() && !value.getValue().isBlank())
                .forEach(value -> fields.put(name, value.getValue().strip())));
        String carriedContent = Objects.requireNonNullElse(fields.remove("content"), "");
        String carriedName = Objects.requireNonNullElse(fields.remove("name"), "");
        Optional<FormValue> upload = input.getValues().getOrDefault("file", List.of()).stream()
                .filter(value -> value.isFileItem()
                        && value.getFileName() != null
                        && !value.getFileName().isEmpty())
                .findFirst();
        String name = upload.map(FormValue::getFileName).orElse(carriedName);
        byte[] content = upload.map(ImportForm::readUpload).orElseGet(() -> decode(carriedContent));
        return new ImportForm(name, new SourceFile(name, content), fields);
    }

    static ImportForm blank() {
        return new ImportForm("", new SourceFile("", new byte[0]), new TreeMap<>());
    }

    private static byte[] readUpload(FormValue upload) {
        try (InputStream content = upload.getFileItem().getInputStream()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("A file that has just been received cannot be read", e);
        }
    }

    private static byte[] decode(String content) {
        try {
            return Base64.getDecoder().decode(content);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/content", "The file has not arrived in full: choose it again");
        }
    }

    /** Returns the file in Base64, for the form's hidden {@code content} field. */
    public String content() {
        return Base64.getEncoder().encodeToString(file.content());
    }

    public String field(String name) {
        return fields.getOrDefault(name, "");
    }

    Optional<String> fleetName() {
        return Optional.ofNullable(fields.get("fleet"));
    }

    TargetChoice targetChoice() {
        return new TargetChoice(field("move"), field("provider"), field("region"), field("kafka"));
    }

    /**
     * Returns the importer's input: the file and, if the form maps columns or gives values for all rows, a mapping file
     * generated from those inputs.
     */
    ImportSources toSources() {
        Map<String, String> columns = new LinkedHashMap<>();
        for (int index = 0; fields.containsKey("header" + index); index++) {
            columns.put(field("header" + index), field("column" + index));
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (Column column : DEFAULTABLE_COLUMNS) {
            Optional.ofNullable(fields.get("value-" + column.header()))
                    .ifPresent(value -> values.put(column.header(), value));
        }
        String mapping = Json.MAPPER
                .valueToTree(Map.of("columns", columns, "values", values))
                .toPrettyString();
        return new ImportSources(
                List.of(file),
                Optional.empty(),
                columns.isEmpty() && values.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new SourceFile("mapping", mapping.getBytes(StandardCharsets.UTF_8))));
    }
}

package io.convoy.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A {@code multipart/form-data} request body with files, held in memory. */
public final class FormFiles {

    private final String boundary = "convoy-" + UUID.randomUUID();
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    private FormFiles() {}

    /** Creates the form for an import from its files and an optional mapping file. */
    public static FormFiles of(List<Path> files, Optional<Path> mapping) throws IOException {
        FormFiles form = new FormFiles();
        for (Path file : files) {
            form.add("file", file);
        }
        if (mapping.isPresent()) {
            form.add("mapping", mapping.get());
        }
        form.write("--" + form.boundary + "--\r\n");
        return form;
    }

    private void add(String name, Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        write("--" + boundary + "\r\nContent-Disposition: form-data; name=\"" + name + "\"; filename=\""
                + String.valueOf(file.getFileName()).replaceAll("[\"\\\\\\p{Cntrl}]", "_")
                + "\"\r\nContent-Type: application/octet-stream\r\n\r\n");
        content.write(Files.readAllBytes(file));
        write("\r\n");
    }

    private void write(String text) throws IOException {
        content.write(text.getBytes(UTF_8));
    }

    byte[] content() {
        return content.toByteArray();
    }

    String mediaType() {
        return "multipart/form-data; boundary=" + boundary;
    }
}

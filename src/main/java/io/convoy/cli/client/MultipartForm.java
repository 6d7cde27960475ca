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
public final class MultipartForm {

    private final String boundary = "convoy-" + UUID.randomUUID();
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    private MultipartForm() {}

    /**
     * Creates the form for an inventory import.
     *
     * @param mapping an optional file that says how to read the column names and values of other tools
     */
    public static MultipartForm of(List<Path> files, Optional<Path> mapping) throws IOException {
        MultipartForm form = new MultipartForm();
        for (Path file : files) {
            form.addFile("file", file);
        }
        if (mapping.isPresent()) {
            form.addFile("mapping", mapping.get());
        }
        form.writeText("--" + form.boundary + "--\r\n");
        return form;
    }

    private void addFile(String name, Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        writeText("--" + boundary + "\r\nContent-Disposition: form-data; name=\"" + name + "\"; filename=\""
                + String.valueOf(file.getFileName()).replaceAll("[\"\\\\\\p{Cntrl}]", "_")
                + "\"\r\nContent-Type: application/octet-stream\r\n\r\n");
        content.write(Files.readAllBytes(file));
        writeText("\r\n");
    }

    private void writeText(String text) throws IOException {
        content.write(text.getBytes(UTF_8));
    }

    byte[] content() {
        return content.toByteArray();
    }

    String mediaType() {
        return "multipart/form-data; boundary=" + boundary;
    }
}

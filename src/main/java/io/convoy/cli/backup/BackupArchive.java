package io.convoy.cli.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.codec.digest.DigestUtils;

/** A backup whose checksums have been verified. {@link BackupWriter} describes the format. */
final class BackupArchive implements AutoCloseable {

    static final String MANIFEST = "manifest.json";
    static final String CHECKSUMS = "SHA256SUMS";

    private final ZipFile zip;
    private final BackupManifest manifest;

    private BackupArchive(ZipFile zip, BackupManifest manifest) {
        this.zip = zip;
        this.manifest = manifest;
    }

    static String tableEntry(String table) {
        return "tables/" + table.replace("\"", "") + ".copy";
    }

    /** Reads the whole file. Throws {@link IllegalStateException} if it is damaged or has a newer format. */
    static BackupArchive open(Path file) throws IOException {
        try {
            ZipFile zip = new ZipFile(file.toFile());
            try {
                verifyChecksums(zip);
                return new BackupArchive(zip, readManifest(zip));
            } catch (IOException | RuntimeException e) {
                zip.close();
                throw e;
            }
        } catch (ZipException | EOFException | JacksonException e) {
            throw new IllegalStateException(
                    file + " is damaged or is not a backup of Convoy (" + e.getMessage() + "): use another backup", e);
        }
    }

    private static void verifyChecksums(ZipFile zip) throws IOException {
        Set<String> expected = new HashSet<>(new String(readAll(zip, CHECKSUMS), StandardCharsets.UTF_8)
                .lines()
                .toList());
        for (ZipEntry entry : Collections.list(zip.entries())) {
            if (!entry.getName().equals(CHECKSUMS)) {
                try (InputStream content = zip.getInputStream(entry)) {
                    if (!expected.remove(DigestUtils.sha256Hex(content) + "  " + entry.getName())) {
                        throw new ZipException("the checksum of " + entry.getName() + " does not match");
                    }
                }
            }
        }
        if (!expected.isEmpty()) {
            throw new ZipException("an entry is missing");
        }
    }

    private static BackupManifest readManifest(ZipFile zip) throws IOException {
        ObjectMapper json = new ObjectMapper();
        JsonNode tree = json.readTree(readAll(zip, MANIFEST));
        if (tree.path("format").asInt() > BackupManifest.FORMAT) {
            throw new IllegalStateException(
                    zip.getName() + " was written by a newer release of Convoy: restore it with that release");
        }
        return json.treeToValue(tree, BackupManifest.class);
    }

    private static byte[] readAll(ZipFile zip, String name) throws IOException {
        try (InputStream content = read(zip, name)) {
            return content.readAllBytes();
        }
    }

    private static InputStream read(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException(name + " is missing");
        }
        return zip.getInputStream(entry);
    }

    BackupManifest manifest() {
        return manifest;
    }

    boolean contains(String name) {
        return zip.getEntry(name) != null;
    }

    InputStream read(String name) throws IOException {
        return read(zip, name);
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}

package io.convoy.audit;

import io.convoy.base.Digest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;

/**
 * A signed record of the audit log's head at one instant. If it is stored out of reach of the database's
 * administrators, it proves later that the log up to that entry was neither rewritten nor truncated.
 *
 * <p>Its text form is one line: {@code convoy-audit-1 SEQUENCE HASH TIME KEY SIGNATURE}. KEY is the public key and
 * SIGNATURE is the Ed25519 signature of the preceding text, both in Base64.
 */
public record AuditCheckpoint(long sequence, Digest hash, Instant at, String key, String signature) {

    static final String ALGORITHM = "Ed25519";

    private static final String FORM = "convoy-audit-1";
    private static final int WORDS = 6;

    static String signed(long sequence, Digest hash, Instant at, String key) {
        return String.join(" ", FORM, String.valueOf(sequence), hash.value(), at.toString(), key);
    }

    /**
     * Parses a checkpoint line and verifies its signature.
     *
     * @throws IllegalArgumentException if the line is not a checkpoint or was altered
     */
    public static AuditCheckpoint parse(String line) {
        String[] words = line.strip().split(" ", -1);
        if (words.length != WORDS || !words[0].equals(FORM)) {
            throw new IllegalArgumentException("This is not a checkpoint of an audit log: it starts with " + FORM);
        }
        try {
            AuditCheckpoint read = new AuditCheckpoint(
                    Long.parseLong(words[1]), new Digest(words[2]), Instant.parse(words[3]), words[4], words[5]);
            if (!read.isGenuine()) {
                throw new IllegalArgumentException("The checkpoint at entry " + read.sequence() + " was altered");
            }
            return read;
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("The checkpoint's time is not valid", e);
        }
    }

    private boolean isGenuine() {
        try {
            Signature check = Signature.getInstance(ALGORITHM);
            check.initVerify(KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(key))));
            check.update(signed(sequence, hash, at, key).getBytes(StandardCharsets.UTF_8));
            return check.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return signed(sequence, hash, at, key) + " " + signature;
    }
}

package io.convoy.identity.tokens;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The secret text of a token, in the form {@code convoy_ID_SECRET}. The fixed prefix lets secret scanners find leaked
 * tokens. A checksum at the end distinguishes a mistyped token from a revoked one.
 */
public final class TokenText {

    /** The prefix that distinguishes Convoy's tokens from those of other systems. */
    public static final String PREFIX = "convoy_";

    private static final Pattern FORM = Pattern.compile(PREFIX + "([0-9a-f]{10})_[0-9a-f]{56}");
    private static final int CHECKSUM = 8;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String id;
    private final String secret;

    private TokenText(String id, String secret) {
        this.id = id;
        this.secret = secret;
    }

    static String newId() {
        return random(5);
    }

    static TokenText of(String id) {
        String text = PREFIX + id + "_" + random(24);
        return new TokenText(id, text + checksum(text));
    }

    /** Parses a token; returns empty if its syntax or checksum is wrong. */
    public static Optional<TokenText> parse(String text) {
        Matcher parts = FORM.matcher(text);
        int end = text.length() - CHECKSUM;
        return parts.matches() && checksum(text.substring(0, end)).equals(text.substring(end))
                ? Optional.of(new TokenText(parts.group(1), text))
                : Optional.empty();
    }

    String id() {
        return id;
    }

    /** Returns the secret text, which is shown once to the token's creator. */
    public String reveal() {
        return secret;
    }

    String hash() {
        return HexFormat.of().formatHex(hash(secret));
    }

    /** Compares this token's hash with a stored one in constant time, to prevent timing attacks. */
    boolean hasHash(String known) {
        return MessageDigest.isEqual(HexFormat.of().parseHex(known), hash(secret));
    }

    static byte[] hash(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private static String random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    private static String checksum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    @Override
    public String toString() {
        return "token " + id;
    }
}

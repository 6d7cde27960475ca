package io.convoy.lab.kubernetes;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The bearer tokens for the test Kubernetes API servers. They are random, because any user who can create resources
 * there can make the simulated operators start local processes.
 *
 * @param administrator the token of a member of {@code system:masters}
 * @param convoy the token of Convoy's user, whose rights depend on its roles
 */
record LabTokens(String administrator, String convoy) {

    static final String CONVOY_USER = "convoy";

    private static final int TOKEN_BYTES = 16;

    static LabTokens random() {
        return new LabTokens(randomToken(), randomToken());
    }

    private static String randomToken() {
        byte[] bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the content of the API server's static token file. */
    String toTokenFileContent() {
        return "%s,lab,lab,\"system:masters\"%n%s,%s,%s%n".formatted(administrator, convoy, CONVOY_USER, CONVOY_USER);
    }
}

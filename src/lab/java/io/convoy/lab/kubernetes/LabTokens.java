package io.convoy.lab.kubernetes;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Who may use a lab's API servers, by tokens that nobody can guess: whoever may write there starts processes in the lab.
 *
 * @param administrator may do everything, by its group
 * @param convoy may do what roles allow it
 */
record LabTokens(String administrator, String convoy) {

    static final String CONVOY = "convoy";

    private static final int BYTES = 16;

    static LabTokens random() {
        return new LabTokens(token(), token());
    }

    private static String token() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The file that an API server reads its users from. */
    String file() {
        return "%s,lab,lab,\"system:masters\"%n%s,%s,%s%n".formatted(administrator, convoy, CONVOY, CONVOY);
    }
}

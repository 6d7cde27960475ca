package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;

/**
 * A user or group as a client receives it.
 *
 * @param version the entity tag
 */
public record ScimResource(ObjectNode body, String location, String version) {

    /** Returns whether the value of an {@code If-Match} or {@code If-None-Match} header names the version. */
    public static boolean isNamedIn(String header, String version) {
        return Arrays.stream(header.split(","))
                .map(String::strip)
                .anyMatch(tag -> tag.equals("*") || tag.equals(version) || ("W/" + tag).equals(version));
    }
}

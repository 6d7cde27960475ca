package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A refused SCIM request, with the HTTP status and the {@code scimType} of RFC 7644, section 3.12. */
public final class ScimRefusal extends RuntimeException {

    private final int status;
    private final String scimType;

    private ScimRefusal(int status, String scimType, String detail) {
        super(detail);
        this.status = status;
        this.scimType = scimType;
    }

    static ScimRefusal badRequest(String scimType, String detail) {
        return new ScimRefusal(400, scimType, detail);
    }

    static ScimRefusal invalidValue(String detail) {
        return badRequest("invalidValue", detail);
    }

    static ScimRefusal invalidSyntax(String detail) {
        return badRequest("invalidSyntax", detail);
    }

    static ScimRefusal duplicate(String detail) {
        return new ScimRefusal(409, "uniqueness", detail);
    }

    /** Creates a refusal whose status has no {@code scimType}. */
    public static ScimRefusal of(int status, String detail) {
        return new ScimRefusal(status, "", detail);
    }

    public int status() {
        return status;
    }

    public ObjectNode toJson() {
        ObjectNode error = ScimJson.createDocument("urn:ietf:params:scim:api:messages:2.0:Error")
                .put("status", Integer.toString(status))
                .put("detail", getMessage());
        return scimType.isEmpty() ? error : error.put("scimType", scimType);
    }
}

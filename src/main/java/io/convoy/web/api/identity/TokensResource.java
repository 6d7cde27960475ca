package io.convoy.web.api.identity;

import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.Token;
import io.convoy.identity.tokens.TokenService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.ClusterScopeResolver;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Manages the tokens that Convoy has issued. Tokens from the tokens file are not included. */
@Path("/api/v1/tokens")
@Tag(name = "Who may")
class TokensResource {

    private final TokenService tokens;
    private final ClusterScopeResolver scopes;
    private final CallerIdentity caller;

    TokensResource(TokenService tokens, ClusterScopeResolver scopes, CallerIdentity caller) {
        this.tokens = tokens;
        this.scopes = scopes;
        this.caller = caller;
    }

    @GET
    @RequiresPermission(Permission.TOKEN_READ)
    @Operation(summary = "All tokens with their owners, roles and last use, but without their secrets")
    public Page<TokenBody> listTokens(
            @QueryParam("limit") @Nullable String limit, @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after)
                .selectPage(tokens.listAll().stream().map(TokenBody::of).toList(), TokenBody::id);
    }

    @POST
    @RequiresPermission(Permission.TOKEN_MANAGE)
    @Operation(summary = "Create a token. Its secret appears only in this response")
    @APIResponse(
            responseCode = "201",
            description = "The response is a `TokenBody` whose `token` field contains the secret.",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = TokenBody.class)))
    @APIResponse(
            responseCode = "422",
            description = "The name or role is missing, the role is unknown, or the token would already have expired")
    public Response createToken(@Nullable TokenOrder request, @Context UriInfo uri) {
        if (request == null) {
            throw Refusal.invalidAt("", "Say who gets the token and what for: {\"name\": …, \"roles\": [\"viewer\"]}");
        }
        Token.Issued issuedToken = tokens.create(request.toValidatedToken(), caller.actor());
        return Response.created(uri.getAbsolutePathBuilder()
                        .path(issuedToken.token().id())
                        .build())
                .entity(TokenBody.of(
                        issuedToken,
                        scopes.describeEmptyScopes(issuedToken.token().grants())))
                .build();
    }

    @POST
    @Path("/{id}/rotate")
    @RequiresPermission(Permission.TOKEN_MANAGE)
    @Operation(summary = "Replace a token's secret. The old one stops working at once")
    @APIResponse(
            responseCode = "200",
            description = "The response is a `TokenBody` whose `token` field contains the new secret.")
    public TokenBody rotateToken(@PathParam("id") String id) {
        return TokenBody.of(tokens.rotate(id, caller.actor()), List.of());
    }

    @DELETE
    @Path("/{id}")
    @RequiresPermission(Permission.TOKEN_MANAGE)
    @Operation(summary = "Revoke a token. It stops working at once")
    @APIResponse(responseCode = "204", description = "The token was revoked.")
    public void revokeToken(@PathParam("id") String id) {
        tokens.revoke(id, caller.actor());
    }
}

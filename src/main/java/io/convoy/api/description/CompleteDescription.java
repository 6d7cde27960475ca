package io.convoy.api.description;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;

/**
 * Adds the common error responses and the bearer token scheme to the OpenAPI document, and an example to each request
 * body.
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class CompleteDescription implements OASFilter {

    static final String API = "/api/v1";

    private static final String PROBLEM = "Problem";
    private static final String TOKEN = "token";

    private static final Map<String, String> ERRORS = Map.of(
            "400", "The request cannot be read: a malformed body, an unknown parameter",
            "401", "The token is missing, unknown, expired or revoked",
            "403", "The caller may not do this; missing names the permission",
            "503", "Convoy's database does not work at the moment; Retry-After says when to ask again");

    @Override
    public void filterOpenAPI(OpenAPI api) {
        Components components = Optional.ofNullable(api.getComponents()).orElseGet(OASFactory::createComponents);
        components.addSchema(PROBLEM, problem());
        components.addSecurityScheme(
                TOKEN,
                OASFactory.createSecurityScheme()
                        .type(SecurityScheme.Type.HTTP)
                        .scheme("bearer")
                        .description("Needed where the server requires tokens"));
        api.setComponents(components);
        api.addSecurityRequirement(OASFactory.createSecurityRequirement().addScheme(TOKEN));
        Map<String, Object> examples = examples();
        api.getPaths().getPathItems().forEach((path, item) -> {
            if (path.startsWith(API)) {
                item.getOperations()
                        .forEach((verb, operation) -> complete(
                                operation,
                                Optional.ofNullable(examples.get(
                                        verb.name().toUpperCase(Locale.ROOT) + " " + path.substring(API.length())))));
            }
        });
    }

    private static void complete(Operation operation, Optional<Object> example) {
        APIResponses responses =
                Optional.ofNullable(operation.getResponses()).orElseGet(OASFactory::createAPIResponses);
        ERRORS.forEach((status, meaning) -> {
            if (!responses.hasAPIResponse(status)) {
                responses.addAPIResponse(status, error(meaning));
            }
        });
        operation.setResponses(responses);
        if (operation.getRequestBody() != null && operation.getRequestBody().getContent() != null) {
            operation
                    .getRequestBody()
                    .getContent()
                    .getMediaTypes()
                    .values()
                    .forEach(form -> example.ifPresent(form::setExample));
        }
    }

    private static APIResponse error(String meaning) {
        return OASFactory.createAPIResponse()
                .description(meaning)
                .content(OASFactory.createContent()
                        .addMediaType(
                                "application/problem+json",
                                OASFactory.createMediaType()
                                        .schema(OASFactory.createSchema().ref("#/components/schemas/" + PROBLEM))));
    }

    /** Creates the schema of an RFC 9457 problem document. */
    private static Schema problem() {
        Schema mistake = object().addProperty("line", of(Schema.SchemaType.INTEGER))
                .addProperty("column", of(Schema.SchemaType.INTEGER))
                .addProperty("pointer", of(Schema.SchemaType.STRING))
                .addProperty("message", of(Schema.SchemaType.STRING));
        return object().description("What went wrong, and what to do about it")
                .addProperty("type", of(Schema.SchemaType.STRING))
                .addProperty("title", of(Schema.SchemaType.STRING))
                .addProperty("status", of(Schema.SchemaType.INTEGER))
                .addProperty("detail", of(Schema.SchemaType.STRING))
                .addProperty("instance", of(Schema.SchemaType.STRING))
                .addProperty("problems", of(Schema.SchemaType.ARRAY).items(mistake));
    }

    private static Schema object() {
        return of(Schema.SchemaType.OBJECT);
    }

    private static Schema of(Schema.SchemaType type) {
        return OASFactory.createSchema().type(List.of(type));
    }

    /** Loads the example request bodies, keyed by operation, such as {@code PUT /holds/{scope}}. */
    static Map<String, Object> examples() {
        try (InputStream file = CompleteDescription.class.getResourceAsStream("/api-examples.json")) {
            return new ObjectMapper().readValue(Objects.requireNonNull(file), new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException("The examples of bodies cannot be read", e);
        }
    }
}

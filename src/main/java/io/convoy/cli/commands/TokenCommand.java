package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.PagedListReader;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.WatchOption;
import io.convoy.web.api.identity.TokenBody;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code token} command, which manages the tokens with which users and programs call the API. */
@Command(name = "token", description = "Create, list, exchange and revoke API tokens.", mixinStandardHelpOptions = true)
final class TokenCommand {

    static final List<Column> COLUMNS = List.of(
            Column.fromPointer("id", "/id"),
            Column.fromPointer("name", "/name"),
            Column.computed("roles", TokenCommand::formatRoles),
            Column.fromPointer("expires", "/expiresAt"),
            Column.fromPointer("last used", "/lastUsedAt"),
            Column.fromPointer("created by", "/createdBy"));

    @Command(
            name = "create",
            description = {
                "Create a token and print it. It is shown only once.",
                "A role is viewer, planner, reviewer, operator, responder, automation, auditor, owner, scim or administrator, for the",
                "whole fleet or followed by @tenant:NAME, @environment:NAME, @wave:NAME or @application:NAME."
            },
            mixinStandardHelpOptions = true)
    int createToken(
            @Parameters(paramLabel = "NAME", description = "The person or program that gets it.") String name,
            @Option(names = "--role", paramLabel = "ROLE", required = true, description = "May be repeated.")
                    List<String> roles,
            @Option(
                            names = "--expires",
                            paramLabel = "DATE",
                            description = "The last day on which it is valid, such" + " as 2027-06-30 (UTC).")
                    @Nullable
                    LocalDate lastDay,
            @Mixin CommandSession session) {
        Map<String, Object> request = new LinkedHashMap<>(Map.of("name", name, "roles", roles));
        if (lastDay != null) {
            request.put("expiresAt", expiryAfter(lastDay));
        }
        return printToken(session, session.client().post("/tokens", request));
    }

    static String expiryAfter(LocalDate lastDay) {
        return lastDay.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toString();
    }

    @Command(
            name = "list",
            description = "List who has tokens, their roles, and when they were last used.",
            mixinStandardHelpOptions = true)
    int listTokens(@Mixin WatchOption watchOption, @Mixin CommandSession session) {
        watchOption.printList(session, () -> PagedListReader.fetchAll(session.client(), "/tokens"), COLUMNS);
        return 0;
    }

    @Command(
            name = "rotate",
            description = "Replace a token and print the new one; the old one stops working immediately.",
            mixinStandardHelpOptions = true)
    int rotateToken(@Parameters(paramLabel = "ID") String id, @Mixin CommandSession session) {
        return printToken(session, session.client().post("/tokens/" + id + "/rotate", Map.of()));
    }

    @Command(
            name = "revoke",
            description = "Revoke a token: it stops working immediately.",
            mixinStandardHelpOptions = true)
    int revokeToken(@Parameters(paramLabel = "ID") String id, @Mixin CommandSession session) {
        session.client().delete("/tokens/" + id);
        session.printActionResult(id, "revoked", "Revoked: " + id + " no longer works");
        return 0;
    }

    /** Prints only the token, so that it can be captured with {@code CONVOY_TOKEN=$(…)}. */
    private static int printToken(CommandSession session, JsonNode createdToken) {
        createdToken.path("warnings").forEach(warning -> session.err().println(warning.asText()));
        session.printResult(
                createdToken,
                COLUMNS,
                List.of(Objects.requireNonNull(
                        ApiResponses.read(createdToken, TokenBody.class).token())));
        return 0;
    }

    private static String formatRoles(JsonNode token) {
        return String.join(" ", ApiResponses.read(token, TokenBody.class).roles());
    }
}

package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.identity.TokenBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.Pages;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Watching;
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
            Column.at("id", "/id"),
            Column.at("name", "/name"),
            Column.by("roles", TokenCommand::roles),
            Column.at("expires", "/expiresAt"),
            Column.at("last used", "/lastUsedAt"),
            Column.at("created by", "/createdBy"));

    @Command(
            name = "create",
            description = {
                "Create a token and print it. It is shown only once.",
                "A role is viewer, planner, reviewer, operator, on-call, automation, auditor or administrator, for the",
                "whole fleet or followed by @tenant:NAME, @environment:NAME or @wave:NAME."
            },
            mixinStandardHelpOptions = true)
    int create(
            @Parameters(paramLabel = "NAME", description = "The person or program that gets it.") String name,
            @Option(names = "--role", paramLabel = "ROLE", required = true, description = "May be repeated.")
                    List<String> roles,
            @Option(
                            names = "--expires",
                            paramLabel = "DATE",
                            description = "The last day on which it is valid, such" + " as 2027-06-30 (UTC).")
                    @Nullable
                    LocalDate lastDay,
            @Mixin Session session) {
        Map<String, Object> order = new LinkedHashMap<>(Map.of("name", name, "roles", roles));
        if (lastDay != null) {
            order.put("expiresAt", end(lastDay));
        }
        return print(session, session.convoy().post("/tokens", order));
    }

    static String end(LocalDate lastDay) {
        return lastDay.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toString();
    }

    @Command(
            name = "list",
            description = "List who has tokens, their roles, and when they were last used.",
            mixinStandardHelpOptions = true)
    int list(@Mixin Watching watching, @Mixin Session session) {
        watching.list(session, () -> Pages.all(session.convoy(), "/tokens"), COLUMNS);
        return 0;
    }

    @Command(
            name = "rotate",
            description = "Replace a token and print the new one; the old one stops working immediately.",
            mixinStandardHelpOptions = true)
    int rotate(@Parameters(paramLabel = "ID") String id, @Mixin Session session) {
        return print(session, session.convoy().post("/tokens/" + id + "/rotate", Map.of()));
    }

    @Command(
            name = "revoke",
            description = "Revoke a token: it stops working immediately.",
            mixinStandardHelpOptions = true)
    int revoke(@Parameters(paramLabel = "ID") String id, @Mixin Session session) {
        session.convoy().delete("/tokens/" + id);
        session.did(id, "revoked", "Revoked: " + id + " no longer works");
        return 0;
    }

    /** Prints only the token, so that it can be captured with {@code CONVOY_TOKEN=$(…)}. */
    private static int print(Session session, JsonNode made) {
        session.show(
                made,
                COLUMNS,
                List.of(Objects.requireNonNull(
                        Answers.read(made, TokenBody.class).token())));
        return 0;
    }

    private static String roles(JsonNode token) {
        return String.join(" ", Answers.read(token, TokenBody.class).roles());
    }
}

package io.convoy.identity.tokens;

import io.convoy.base.Actor;
import io.convoy.identity.directory.DirectoryUser;
import io.convoy.identity.directory.UserDirectory;
import io.convoy.identity.oidc.OidcConfig;
import io.convoy.identity.oidc.ProviderUser;
import io.convoy.identity.oidc.SignInException;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.GroupMapping;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Determines the roles of the identity provider's users, from the groups in their tokens and in the SCIM directory. */
@Startup
@ApplicationScoped
class ProviderUsers {
    /**
     * An actor is named {@code person/tokenId}. A single sign-on user has no Convoy token and is {@code person/sso}.
     */
    private static final String ACTOR_SUFFIX = "sso";

    private final GroupMapping mapping;
    private final UserDirectory directory;

    ProviderUsers(OidcConfig config, UserDirectory directory) {
        this.mapping = new GroupMapping(
                config.issuer().isEmpty()
                        ? List.of()
                        : config.groups().stream().map(ProviderUsers::parseRule).toList());
        this.directory = directory;
    }

    private static GroupMapping.Rule parseRule(OidcConfig.GroupConfig group) {
        try {
            return new GroupMapping.Rule(
                    group.name(),
                    Grants.parse(group.roles().stream().map(String::strip).toList()));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("convoy.oidc.groups, group '" + group.name() + "': " + e.getMessage());
        }
    }

    /** Returns the holder of a verified token, and throws {@link SignInException} if the user is refused. */
    TokenHolder requireHolder(ProviderUser user) {
        if (!ActorNames.isValid(user.name())) {
            throw new SignInException(
                    "Convoy cannot use the name that the identity provider states for you. A name is made of "
                            + ActorNames.SYNTAX_DESCRIPTION);
        }
        Optional<DirectoryUser> entry = directory.find(user.name());
        if (entry.isPresent() && entry.get().invalidates(user.authenticatedAt())) {
            throw new SignInException(
                    !entry.get().active()
                            ? "The user " + user.name()
                                    + " is deactivated: ask the administrator of your identity provider"
                            : "The user " + user.name()
                                    + " was deactivated after this sign-in: sign out at your identity provider, then sign in again");
        }
        return toHolder(user.name(), user.groups(), entry);
    }

    /** Returns the holder of a session; empty if the user was deactivated since it began, or has no role left. */
    Optional<TokenHolder> findHolder(String person, Set<String> claimedGroups, Instant signedInAt) {
        Optional<DirectoryUser> entry = directory.find(person);
        return entry.isPresent() && entry.get().invalidates(signedInAt)
                ? Optional.empty()
                : Optional.of(toHolder(person, claimedGroups, entry))
                        .filter(holder -> !holder.grants().all().isEmpty());
    }

    /**
     * Returns a stand-in user for each configured group that may have a role at the location. Convoy cannot list the
     * provider's users, so it assumes that each group has members.
     */
    List<TokenHolder> listGroupsAsHolders(FleetLocation location) {
        return mapping.listGroupsAt(location).stream()
                .map(group -> new TokenHolder(
                        new Actor("members of " + group.replace('/', ' ').strip()), mapping.grantsOf(List.of(group))))
                .toList();
    }

    private TokenHolder toHolder(String person, Set<String> claimedGroups, Optional<DirectoryUser> entry) {
        Set<String> groups = new HashSet<>(claimedGroups);
        entry.ifPresent(user -> {
            // A token's groups may be outdated, so the directory overrides them for every group that it knows.
            groups.removeIf(group -> user.groups().contains(group)
                    || mapping.grantsOf(List.of(group)).all().isEmpty()
                    || directory.hasGroup(group));
            groups.addAll(user.groups());
        });
        return new TokenHolder(Actor.withToken(person, ACTOR_SUFFIX), mapping.grantsOf(groups));
    }
}

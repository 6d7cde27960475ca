package io.convoy.identity.tokens;

import io.convoy.identity.oidc.OidcConfig;
import io.convoy.identity.roles.FleetLocation;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves a token to its holder, using both the tokens file and the tokens that Convoy has issued. */
@ApplicationScoped
public class TokenHolders {
    private final Optional<TokensFile> file;
    private final boolean required;
    private final TokenService storedTokens;
    private final ProviderUsers providerUsers;
    private final Deactivations deactivations;
    private volatile Set<TokenHolder> deactivatedFileHolders = Set.of();

    TokenHolders(
            TokensConfig config,
            OidcConfig oidc,
            TokenService storedTokens,
            ProviderUsers providerUsers,
            Deactivations deactivations) {
        this.file = config.file().map(TokensFile::read);
        this.required = config.required() || file.isPresent() || oidc.issuer().isPresent();
        this.storedTokens = storedTokens;
        this.providerUsers = providerUsers;
        this.deactivations = deactivations;
    }

    /** Returns whether every request needs a token or a session. */
    public boolean isTokenRequired() {
        return required;
    }

    /** Looks the token up only in the file that {@code convoy.tokens.file} names, without a database query. */
    public Optional<TokenHolder> findInFile(String token) {
        return file.flatMap(tokens -> tokens.findHolder(token)).filter(this::isActive);
    }

    boolean isInFile(String token) {
        return file.flatMap(tokens -> tokens.findHolder(token)).isPresent();
    }

    /**
     * Reads from the directory which holders in the tokens file are deactivated. This is done periodically instead of for
     * each request, so that these tokens work while the database is down.
     */
    public void refreshDeactivations() {
        file.ifPresent(tokens -> deactivatedFileHolders = tokens.holders().stream()
                .filter(holder -> deactivations.isDeactivated(holder.actor().person()))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the holder of the token with the given hex-encoded SHA-256 hash. */
    Optional<TokenHolder> findByHash(String hash) {
        return file.flatMap(tokens -> tokens.findHolderByHash(HexFormat.of().parseHex(hash)))
                .filter(this::isActive)
                .or(() -> storedTokens.findHolderByHash(hash));
    }

    /** Returns the holders of all valid tokens, and the identity provider's groups that may have a role at the location. */
    public List<TokenHolder> listHolders(FleetLocation location) {
        List<TokenHolder> holders = new ArrayList<>();
        file.ifPresent(
                tokens -> tokens.holders().stream().filter(this::isActive).forEach(holders::add));
        holders.addAll(storedTokens.listHolders());
        holders.addAll(providerUsers.listGroupsAsHolders(location));
        return holders;
    }

    private boolean isActive(TokenHolder fileHolder) {
        return !deactivatedFileHolders.contains(fileHolder);
    }
}

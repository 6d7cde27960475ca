package io.convoy.identity.tokens;

import io.convoy.identity.oidc.ProviderTokenVerifier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Resolves every kind of credential to its holder: Convoy's tokens, the identity provider's tokens and console sessions. */
@ApplicationScoped
public class Authenticator {
    private final TokenHolders holders;
    private final UnknownTokenLimiter unknownTokens;
    private final ConsoleSessions tokenSessions;
    private final ProviderSessions providerSessions;
    private final ProviderTokenVerifier providerTokens;
    private final ProviderUsers providerUsers;

    Authenticator(
            TokenHolders holders,
            UnknownTokenLimiter unknownTokens,
            ConsoleSessions tokenSessions,
            ProviderSessions providerSessions,
            ProviderTokenVerifier providerTokens,
            ProviderUsers providerUsers) {
        this.holders = holders;
        this.unknownTokens = unknownTokens;
        this.tokenSessions = tokenSessions;
        this.providerSessions = providerSessions;
        this.providerTokens = providerTokens;
        this.providerUsers = providerUsers;
    }

    /** Returns whether a bearer token is worth a look-up. This method does not block. */
    public boolean isWellFormed(String token) {
        return holders.isInFile(token) || TokenText.parse(token).isPresent() || providerTokens.isProviderToken(token);
    }

    /**
     * Returns the credential's holder; empty if Convoy does not know the credential or it has ended.
     *
     * @param address the client's address, by which {@link UnknownTokenLimiter} counts failed attempts
     * @throws SignInException if a token of the identity provider is refused
     */
    public Optional<TokenHolder> findHolder(Credential credential, String address) {
        String secret = credential.secret();
        if (credential.kind() == Credential.Kind.SESSION_KEY) {
            return providerSessions.findHolder(secret).or(() -> tokenSessions.findHolder(secret));
        }
        if (holders.isInFile(secret)) {
            return holders.findInFile(secret);
        }
        return providerTokens.isProviderToken(secret)
                ? Optional.of(providerUsers.requireHolder(providerTokens.verifyAccessToken(secret)))
                : TokenText.parse(secret).flatMap(token -> unknownTokens.findHolder(token, address));
    }
}

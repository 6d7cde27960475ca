package io.convoy.identity.tokens;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves a token to its holder, using both the tokens file and the tokens that Convoy has issued. */
@ApplicationScoped
public class TokenHolders {

    private final Optional<TokensFile> file;
    private final boolean required;
    private final TokenService storedTokens;

    TokenHolders(TokensConfig config, TokenService storedTokens) {
        this.file = config.file().map(TokensFile::read);
        this.required = config.required() || file.isPresent();
        this.storedTokens = storedTokens;
    }

    /** Returns whether every request needs a token. */
    public boolean isTokenRequired() {
        return required;
    }

    /** Looks the token up only in the file that {@code convoy.tokens.file} names, without a database query. */
    public Optional<TokenHolder> findInFile(String token) {
        return file.flatMap(tokens -> tokens.findHolder(token));
    }

    public Optional<TokenHolder> findHolder(String token) {
        return findInFile(token).or(() -> TokenText.parse(token).flatMap(storedTokens::findHolder));
    }

    /** Returns the holder of the token with the given hex-encoded SHA-256 hash. */
    Optional<TokenHolder> findByHash(String hash) {
        return file.flatMap(tokens -> tokens.findHolderByHash(HexFormat.of().parseHex(hash)))
                .or(() -> storedTokens.findHolderByHash(hash));
    }

    /** Returns the holders of all currently valid tokens. */
    public List<TokenHolder> listHolders() {
        return Stream.concat(
                        file.stream().flatMap(tokens -> tokens.holders().stream()), storedTokens.listHolders().stream())
                .toList();
    }
}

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
    private final Tokens made;

    TokenHolders(TokensConfig config, Tokens made) {
        this.file = config.file().map(TokensFile::read);
        this.required = config.required() || file.isPresent();
        this.made = made;
    }

    /** Returns whether every request needs a token. */
    public boolean areRequired() {
        return required;
    }

    /** Looks the token up in the tokens file only, without a database query. */
    public Optional<Holder> inFile(String token) {
        return file.flatMap(tokens -> tokens.holderOf(token));
    }

    public Optional<Holder> of(String token) {
        return inFile(token).or(() -> TokenText.parse(token).flatMap(made::holderOf));
    }

    /** Returns the holder of the token with the given hex-encoded SHA-256 hash. */
    Optional<Holder> ofHash(String hash) {
        return file.flatMap(tokens -> tokens.holderOfHash(HexFormat.of().parseHex(hash)))
                .or(() -> made.holderOfHash(hash));
    }

    /** Returns the holders of all currently valid tokens. */
    public List<Holder> all() {
        return Stream.concat(file.stream().flatMap(tokens -> tokens.holders().stream()), made.holders().stream())
                .toList();
    }
}

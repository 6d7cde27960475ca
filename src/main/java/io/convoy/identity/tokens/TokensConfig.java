package io.convoy.identity.tokens;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.util.Optional;

/** The settings for token authentication. */
@ConfigMapping(prefix = "convoy.tokens")
public interface TokensConfig {

    /**
     * A file with {@code name:token} on each line, followed by the token's roles. Empty lines and lines that begin with
     * # are ignored. If the file is set, every API request needs a token.
     */
    Optional<Path> file();

    /**
     * Whether a token is required even without a tokens file. Tokens from {@code convoy token create} are always
     * accepted.
     */
    @WithDefault("false")
    boolean required();
}

package io.convoy.base;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Where a secret is to be found, never the secret: {@code env:NAME}, {@code file:/path} or {@code kubernetes:namespace/name[/key]}. */
public record SecretReference(@JsonValue String value) {

    private static final Pattern FORMAT =
            Pattern.compile("env:[A-Za-z_][A-Za-z0-9_]*|file:[^\\p{Cntrl}]+|kubernetes:[^/]+/.+");

    /** The maximum number of bytes read from a secret file. A key store password or PEM key is far shorter. */
    private static final int MAX_SECRET_BYTES = 65_536;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public SecretReference {
        if (!isValid(value)) {
            // The text may be the secret itself, so the message must not repeat it.
            throw new IllegalArgumentException("This is not a reference to a secret: write env:NAME, file:/path or"
                    + " kubernetes:namespace/name, never the secret itself");
        }
    }

    public static boolean isValid(String text) {
        return FORMAT.matcher(text).matches();
    }

    /**
     * The secret itself, without white space at its ends, for somebody who names it from outside: only what
     * {@code convoy.secrets} of the server's configuration lets be named.
     *
     * @param environment where {@code env:} references are looked up
     * @throws IllegalStateException where it is not to be had; the message does not reveal whether a forbidden secret exists
     */
    public String read(Map<String, String> environment) {
        return findSecret(environment::get).orElseThrow(this::createUnavailableError);
    }

    /**
     * As {@link #read}, for a secret that need not be there.
     *
     * @throws IllegalStateException if an allowed Kubernetes Secret cannot be read: a failed request must not count as "not set"
     */
    public Optional<String> findSecret(UnaryOperator<@Nullable String> environment) {
        return isAllowed() ? findAsConfigured(environment) : Optional.empty();
    }

    /** Returns whether the server's configuration allows users to supply this reference. */
    public boolean isAllowed() {
        return SecretAccessRules.fromConfig().isReferenceAllowed(this);
    }

    /** Returns advice that names the setting which would allow this reference. */
    public String describeHowToAllow() {
        if (isKubernetes()) {
            return KubernetesSecretName.of(this)
                    .map(forbiddenFile -> "add " + forbiddenFile.namespace() + "/" + forbiddenFile.name() + " to convoy.secrets.kubernetes")
                    .orElse(
                            "write kubernetes:NAMESPACE/NAME or kubernetes:NAMESPACE/NAME/KEY, with names that Kubernetes allows");
        }
        String location = value.substring(value.indexOf(':') + 1);
        return value.startsWith("env:")
                ? "add " + location + " to convoy.secrets.environment"
                : "put the secret into a file in one of convoy.secrets.directories";
    }

    /**
     * Reads the secret without applying the access rules. Use it only for references from the server's own
     * configuration, which users cannot write.
     */
    public String readAsConfigured(Map<String, String> environment) {
        return findAsConfigured(environment::get).orElseThrow(this::createUnavailableError);
    }

    /** Reads the secret like {@link #readAsConfigured}, but returns empty if it is unavailable. */
    public Optional<String> findAsConfigured(UnaryOperator<@Nullable String> environment) {
        String location = value.substring(value.indexOf(':') + 1);
        if (value.startsWith("env:")) {
            return Optional.ofNullable(environment.apply(location)).map(String::strip);
        }
        return isKubernetes()
                ? KubernetesSecretName.of(this).map(KubernetesSecretName::read)
                : readFile(Path.of(location));
    }

    /** Whether the reference names a Kubernetes Secret. */
    public boolean isKubernetes() {
        return value.startsWith("kubernetes:");
    }

    private static Optional<String> readFile(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            return Optional.of(new String(content.readNBytes(MAX_SECRET_BYTES), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private IllegalStateException createUnavailableError() {
        if (isKubernetes()) {
            return new IllegalStateException("This server may not read " + value + ": " + describeHowToAllow());
        }
        return new IllegalStateException(value + " has no value that this server can use: check that it is set,"
                + " readable, and allowed by convoy.secrets in the server's configuration");
    }

    @Override
    public String toString() {
        return value;
    }

    /**
     * Which secrets of the server's machine may be named by those who write inventories, programs and discoveries. All that is read for
     * them passes here, so that nobody who reads can forget to ask.
     *
     * @param variablePatterns names of variables; one {@code *} in each stands for any text, but never for the beginning of Convoy's own
     * @param directories whose files may be named
     * @param forbiddenFiles files that never are: they let people into Convoy itself
     * @param kubernetes patterns of Kubernetes Secrets, see {@link KubernetesSecretName#matches}; none by default
     */
    record SecretAccessRules(List<String> variablePatterns, List<Path> directories, List<Path> forbiddenFiles, List<String> kubernetes) {

        private static final List<String> DEFAULT_VARIABLE_PATTERNS =
                List.of("*_CQL", "*_JMX", "*_KAFKA", "*_ZOOKEEPER", "*_TRUST", "*_KEYS", "*_HOOK", "*_HOOK_KEY");
        private static final List<String> DEFAULT_DIRECTORIES = List.of("/etc/convoy");

        SecretAccessRules {
            variablePatterns = List.copyOf(variablePatterns);
            directories = List.copyOf(directories);
            forbiddenFiles = List.copyOf(forbiddenFiles);
            kubernetes = List.copyOf(kubernetes);
        }

        /** Reads the rules from the {@code convoy.secrets} settings. */
        static SecretAccessRules fromConfig() {
            Config config = ConfigProvider.getConfig();
            return new SecretAccessRules(
                    config.getOptionalValues("convoy.secrets.environment", String.class)
                            .orElse(DEFAULT_VARIABLE_PATTERNS),
                    config
                            .getOptionalValues("convoy.secrets.directories", String.class)
                            .orElse(DEFAULT_DIRECTORIES)
                            .stream()
                            .map(Path::of)
                            .toList(),
                    config.getOptionalValue("convoy.tokens.file", String.class).stream()
                            .map(Path::of)
                            .toList(),
                    config.getOptionalValues("convoy.secrets.kubernetes", String.class)
                            .orElse(List.of()));
        }

        boolean isReferenceAllowed(SecretReference reference) {
            String location = reference.value().substring(reference.value().indexOf(':') + 1);
            if (reference.value().startsWith("env:")) {
                return variablePatterns.stream().anyMatch(pattern -> matchesPattern(pattern, location));
            }
            if (reference.isKubernetes()) {
                return KubernetesSecretName.of(reference)
                        .filter(forbiddenFile -> kubernetes.stream().anyMatch(forbiddenFile::matches))
                        .isPresent();
            }
            return isFileAllowed(Path.of(location));
        }

        private boolean isFileAllowed(Path file) {
            try {
                // A symbolic link is judged by its target, not by its own location.
                Path realPath = file.toRealPath();
                return Files.isRegularFile(realPath)
                        && directories.stream()
                                .filter(Files::exists)
                                .anyMatch(directory -> realPath.startsWith(resolveRealPath(directory)))
                        && forbiddenFiles.stream().filter(Files::exists).noneMatch(forbiddenFile -> realPath.equals(resolveRealPath(forbiddenFile)));
            } catch (IOException e) {
                return false;
            }
        }

        private static Path resolveRealPath(Path path) {
            try {
                return path.toRealPath();
            } catch (IOException e) {
                return path.toAbsolutePath().normalize();
            }
        }

        private static boolean matchesPattern(String pattern, String name) {
            int star = pattern.indexOf('*');
            if (star < 0) {
                return pattern.equals(name);
            }
            String prefix = pattern.substring(0, star);
            String suffix = pattern.substring(star + 1);
            boolean isServerVariable = name.startsWith("CONVOY_") || name.startsWith("QUARKUS_");
            return name.length() >= prefix.length() + suffix.length()
                    && name.startsWith(prefix)
                    && name.endsWith(suffix)
                    && (!isServerVariable || prefix.startsWith("CONVOY_") || prefix.startsWith("QUARKUS_"));
        }
    }
}

package io.convoy.migration.provision.adapters;

import io.convoy.common.base.SecretReference;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.Expressions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;

/**
 * Reads the definitions of external provisioning programs from the server's configuration.
 *
 * <p>It reads each key by name instead of using {@link ProvisionSettings#provisioners}, for two reasons. A config
 * mapping cannot derive the name {@code gcp-eu} from the variable {@code CONVOY_PROVISION_PROVISIONERS_GCP_EU_COMMAND},
 * and the CLI command {@code convoy provisioner check} runs without config mappings.
 */
final class ConfiguredPrograms {

    /** The provisioner name that selects the program configured in {@code convoy.provision.command}. */
    static final String DEFAULT_PROGRAM_NAME = "command";

    private static final String PREFIX = "convoy.provision.";

    /** Matches an environment variable that a setting refers to as {@code env:NAME} or {@code ${NAME}}. */
    private static final Pattern VARIABLE = Pattern.compile("(?:env:|\\$\\{)([A-Za-z_][A-Za-z0-9_]*)");

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final Config config;
    private final Map<String, String> serverEnvironment;

    ConfiguredPrograms(Config config, Map<String, String> serverEnvironment) {
        this.config = config;
        this.serverEnvironment = serverEnvironment;
    }

    /**
     * Returns the provisioning program with the given name.
     *
     * @throws IllegalStateException if none is configured; the message names the missing setting
     */
    ProvisionerProgram requireProgram(String name) {
        String key = PREFIX + "provisioners." + name + ".";
        Duration defaultTimeout = readDuration(PREFIX + "command-timeout").orElse(DEFAULT_TIMEOUT);
        return readList(key + "command")
                .map(command -> new ProvisionerProgram(
                        command,
                        ProgramEnvironment.fromEntries(
                                readList(key + "environment").orElse(List.of()), serverEnvironment),
                        readDuration(key + "timeout").orElse(defaultTimeout),
                        config.getOptionalValue(key + "probe", Boolean.class).orElse(false),
                        config.getOptionalValue(key + "seeds", Boolean.class).orElse(false)))
                .or(() -> readList(PREFIX + "command")
                        .filter(any -> name.equals(DEFAULT_PROGRAM_NAME))
                        .map(command ->
                                new ProvisionerProgram(command, inheritedEnvironment(), defaultTimeout, false, false)))
                .orElseThrow(() ->
                        missingProgram(name, name.equals(DEFAULT_PROGRAM_NAME) ? PREFIX + "command" : key + "command"));
    }

    /**
     * Returns the server's environment without Convoy's secrets. A variable counts as one if a server setting refers to
     * it, or if an inventory may use it as a secret.
     */
    private ProgramEnvironment inheritedEnvironment() {
        Set<String> references = Expressions.withoutExpansion(() -> StreamSupport.stream(
                        config.getPropertyNames().spliterator(), false)
                .filter(key -> key.startsWith("convoy.") || key.startsWith("CONVOY_") || key.startsWith("quarkus."))
                .flatMap(key -> Stream.ofNullable(config.getConfigValue(key).getValue()))
                .flatMap(value -> VARIABLE.matcher(value).results())
                .map(match -> match.group(1))
                .collect(Collectors.toSet()));
        return ProgramEnvironment.inheritWithoutSecrets(
                serverEnvironment, name -> references.contains(name) || isAllowedAsSecret(name));
    }

    private static boolean isAllowedAsSecret(String variable) {
        return SecretReference.isValid("env:" + variable) && new SecretReference("env:" + variable).isAllowed();
    }

    private Optional<List<String>> readList(String key) {
        return config.getOptionalValues(key, String.class);
    }

    private Optional<Duration> readDuration(String key) {
        return config.getOptionalValue(key, String.class).map(DurationConverter::parseDuration);
    }

    private static IllegalStateException missingProgram(String name, String key) {
        return new IllegalStateException("There is no provisioner '" + name + "': set " + key + " (as a variable: "
                + key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_") + ") in the server's configuration");
    }
}

package io.convoy.migration.provision.adapters;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The environment variables that an external program, such as a provisioner, gets. */
public final class ProgramEnvironment {

    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(PASS|SECRET|TOKEN|KEY|CREDENTIAL).*");

    /**
     * Matches the server's environment variables that a provisioning program never inherits. Quarkus settings hold the
     * database login, and JVM options may hold any setting.
     */
    private static final Pattern SERVER_SETTINGS =
            Pattern.compile("QUARKUS_.*|CONVOY_JAVA_OPTS|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS");

    /**
     * The environment variables that are never withheld from the provisioning program as secrets. This holds even if
     * {@code convoy.secrets.environment} allows secret references to name any variable.
     */
    private static final Set<String> BASIC_VARIABLES = Set.of("PATH", "HOME", "USER", "LANG", "TZ", "TMPDIR");

    /**
     * The minimum length of a secret that is masked in a provisioning program's output. Masking shorter strings would
     * make the output unreadable.
     */
    private static final int MIN_MASKED_LENGTH = 4;

    private final Map<String, String> variables;

    private ProgramEnvironment(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    /**
     * Creates an environment with only the listed entries. {@code NAME} passes on the server's variable if it is set,
     * and {@code NAME=value} sets one.
     */
    public static ProgramEnvironment fromEntries(List<String> entries, Map<String, String> serverEnvironment) {
        Map<String, String> variables = new HashMap<>();
        for (String entry : entries) {
            String[] parts = entry.strip().split("=", 2);
            String value = parts.length == 2 ? parts[1] : serverEnvironment.get(parts[0]);
            if (value != null) {
                variables.put(parts[0], value);
            }
        }
        return new ProgramEnvironment(variables);
    }

    /**
     * Returns the server's environment without Convoy's secrets.
     *
     * @param isReadByConvoy whether an inventory or the server's configuration may use a variable of this name as a
     *     secret
     */
    public static ProgramEnvironment inheritWithoutSecrets(
            Map<String, String> serverEnvironment, Predicate<String> isReadByConvoy) {
        Map<String, String> variables = new HashMap<>(serverEnvironment);
        variables
                .keySet()
                .removeIf(name -> !BASIC_VARIABLES.contains(name)
                        && (SERVER_SETTINGS.matcher(name).matches()
                                || (name.startsWith("CONVOY_")
                                        && SECRET_NAME.matcher(name).matches())
                                || isReadByConvoy.test(name)));
        return new ProgramEnvironment(variables);
    }

    public ProgramEnvironment with(Map<String, String> moreVariables) {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(moreVariables);
        return new ProgramEnvironment(all);
    }

    public Map<String, String> variables() {
        return variables;
    }

    /**
     * Replaces secrets in a provisioning program's output with {@code ***}. Secrets are the values of the environment
     * variables that {@code references} lists as {@code env:NAME}, or whose names suggest a secret.
     */
    public String maskSecrets(String text, List<String> references) {
        List<String> secrets = variables.entrySet().stream()
                .filter(variable -> references.contains("env:" + variable.getKey())
                        || SECRET_NAME.matcher(variable.getKey()).matches()
                        || variable.getKey().matches(".*_(CQL|JMX|KAFKA|ZOOKEEPER)"))
                .map(Map.Entry::getValue)
                // A value may be a login of the form user:password. Also mask the password by itself, because a script
                // may print only that.
                .flatMap(value -> Stream.of(value, value.substring(value.indexOf(':') + 1)))
                .filter(value -> value.length() >= MIN_MASKED_LENGTH)
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
        String masked = text;
        for (String secret : secrets) {
            masked = masked.replace(secret, "***");
        }
        return masked;
    }
}

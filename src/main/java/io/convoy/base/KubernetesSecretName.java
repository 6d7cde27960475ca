package io.convoy.base;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a reference {@code kubernetes:NAMESPACE/NAME} or {@code kubernetes:NAMESPACE/NAME/KEY}. */
public record KubernetesSecretName(String namespace, String name, Optional<String> key) {

    // The pattern follows Kubernetes' own naming rules, so no part of a reference can change the path of the API
    // request.
    private static final Pattern FORM = Pattern.compile("kubernetes:([a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?)"
            + "/([a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?)(?:/([-._a-zA-Z0-9]{1,253}))?");

    private static final class StoreHolder {
        static final KubernetesSecretStore STORE = ServiceLoader.load(
                        KubernetesSecretStore.class, KubernetesSecretStore.class.getClassLoader())
                .findFirst()
                .orElseThrow();
    }

    /** Parses a reference. Returns empty for other kinds of reference, and for names that Kubernetes does not allow. */
    public static Optional<KubernetesSecretName> of(SecretReference reference) {
        Matcher parts = FORM.matcher(reference.value());
        return parts.matches()
                ? Optional.of(
                        new KubernetesSecretName(parts.group(1), parts.group(2), Optional.ofNullable(parts.group(3))))
                : Optional.empty();
    }

    String read() {
        return selectValue(StoreHolder.STORE.read(namespace, name));
    }

    /**
     * Selects the referenced value from a Secret's data. If the reference names no key, a Secret with {@code username}
     * and {@code password} yields {@code username:password}, and any other Secret must have exactly one key.
     */
    String selectValue(Map<String, String> data) {
        if (key.isPresent() && data.containsKey(key.get())) {
            return data.get(key.get()).strip();
        }
        if (key.isEmpty() && data.containsKey("username") && data.containsKey("password")) {
            return data.get("username").strip() + ":" + data.get("password").strip();
        }
        if (key.isEmpty() && data.size() == 1) {
            return data.values().iterator().next().strip();
        }
        throw new IllegalStateException(
                "The Secret " + namespace + "/" + name + " has the keys " + new TreeSet<>(data.keySet())
                        + ": name one of them, as in kubernetes:" + namespace + "/" + name + "/KEY");
    }

    /**
     * Returns whether this Secret matches a {@code NAMESPACE/NAME} pattern, whose name may contain one {@code *}. To
     * protect Convoy's own Secrets, such as its tokens, a Secret whose name starts with {@code convoy} matches only if
     * the pattern's name starts with {@code convoy} too.
     */
    boolean matches(String pattern) {
        if (!pattern.startsWith(namespace + "/")) {
            return false;
        }
        String namePattern = pattern.substring(namespace.length() + 1);
        int star = namePattern.indexOf('*');
        if (star < 0) {
            return namePattern.equals(name);
        }
        String prefix = namePattern.substring(0, star);
        String suffix = namePattern.substring(star + 1);
        return name.length() >= prefix.length() + suffix.length()
                && name.startsWith(prefix)
                && name.endsWith(suffix)
                && (!name.startsWith("convoy") || prefix.startsWith("convoy"));
    }
}

package io.convoy.cassandra.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/**
 * Decides which {@code cassandra.yaml} settings of the existing nodes are copied into the request to provision new
 * nodes. {@code copied-settings.properties} lists the candidates with their defaults.
 */
final class CopiedSettings {

    private static final Properties DEFAULTS = loadDefaults();

    private CopiedSettings() {}

    /**
     * Returns whether a new node's {@code cassandra.yaml} must set the key in order to behave like a node that has this
     * value.
     */
    static boolean isNeeded(String key, String value) {
        String defaultValue = DEFAULTS.getProperty(key);
        if (defaultValue != null) {
            return !SettingValues.areEquivalent(key, defaultValue, value);
        }
        // A nested key such as a.b is copied if the properties file lists its parent map as a.*.
        for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
            if (DEFAULTS.containsKey(key.substring(0, dot) + ".*")) {
                return true;
            }
        }
        return false;
    }

    private static Properties loadDefaults() {
        try (InputStream input =
                Objects.requireNonNull(CopiedSettings.class.getResourceAsStream("copied-settings.properties"))) {
            Properties defaults = new Properties();
            defaults.load(input);
            return defaults;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.convoy.cassandra.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/**
 * Decides which of the source nodes' settings are copied into the order for new nodes, based on {@code
 * copied-settings.properties}.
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
        // An entry of a map is copied if the map is listed.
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

package io.convoy.compatibility;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts a server on the fixture of the latest release. */
@ParameterizedClass
@MethodSource("releases")
class ReleaseUpgradeIT extends ReleaseUpgrade {

    ReleaseUpgradeIT(Release release) {
        super(release);
    }

    static List<Release> releases() throws IOException {
        return List.of(Release.latest());
    }
}

package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the commands of {@code docs/guides/provisioning.md} against the packaged product. */
@Tag("manual")
class ProvisioningPageIT {

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("pretend");

    @Test
    void theSampleProgramPassesTheCheckAndABrokenOneDoesNot() {
        shell.followPage("docs/getting-started/first-migration.md", "Before you start")
                .runToEnd();
        Walkthrough page = shell.followPage("docs/guides/provisioning.md", "With a program");

        assertThat(page.runThrough("convoy provisioner check pretend")).contains("Provisioner pretend passed");
        assertThat(page.runThrough("convoy provisioner check pretend --lifecycle"))
                .contains("retire can be repeated", "Provisioner pretend passed");
        assertThat(page.remainingLabels()).isEmpty();

        shell.saveFile("pretend.sh", "echo 'Quota CPUS exceeded' >&2; exit 1\n");
        assertThat(shell.run("convoy provisioner check pretend", 1)).contains("FAILED", "Quota CPUS exceeded");
    }
}

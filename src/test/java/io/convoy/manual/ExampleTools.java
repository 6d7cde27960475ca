package io.convoy.manual;

/**
 * Checks for the tools that the example provisioners need, and writes the site files that point them at the test's
 * hosts.
 */
final class ExampleTools {

    private ExampleTools() {}

    static void requireSsh(OperatorShell shell) {
        shell.requireTool("command -v jq && command -v curl && command -v python3", "jq, curl and Python 3");
        shell.requireTool(
                "command -v ssh && test -x /usr/sbin/sshd", "Debian's packages openssh-client and openssh-server");
    }

    static void requireAnsible(OperatorShell shell) {
        requireSsh(shell);
        shell.requireTool("command -v ansible-playbook", "Debian's package ansible-core");
    }

    static void requireOpenTofu(OperatorShell shell) {
        requireSsh(shell);
        shell.requireTool("command -v tofu", "OpenTofu on the PATH, for example conda-forge's package opentofu");
    }

    /**
     * Writes the site files into the working directory's copy of the examples.
     *
     * @param service the path of a service script below {@code src/test/manual}
     */
    static void writeSiteFiles(OperatorShell shell, String service) {
        shell.run("\"$TEST_SCRIPTS/write-sites\" provisioners \"$TEST_SCRIPTS/" + service + "\"");
    }
}

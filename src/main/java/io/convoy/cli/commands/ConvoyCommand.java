package io.convoy.cli.commands;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import io.convoy.cli.aftercare.AftercareCommand;
import io.convoy.cli.aftercare.RepairCommand;
import io.convoy.cli.backup.BackupCommand;
import io.convoy.cli.backup.RestoreCommand;
import io.convoy.cli.control.SteeringCommands;
import io.convoy.cli.cost.CostCommand;
import io.convoy.cli.cost.PricesCommand;
import io.convoy.cli.cost.SizeCommand;
import io.convoy.cli.export.ExportCommand;
import io.convoy.cli.inventory.ApplicationsCommand;
import io.convoy.cli.inventory.AssessCommand;
import io.convoy.cli.inventory.InventoryCommand;
import io.convoy.cli.inventory.RulesCommand;
import io.convoy.cli.inventory.TargetCommand;
import io.convoy.cli.output.CommandGroup;
import io.convoy.cli.output.GroupedCommandListRenderer;
import io.convoy.cli.output.Launcher;
import io.convoy.cli.provisioning.NetworkCommand;
import io.convoy.cli.provisioning.OrdersCommand;
import io.convoy.cli.provisioning.ProvisionerCommand;
import io.convoy.cli.readiness.ControlsCommand;
import io.convoy.cli.readiness.PeopleCommand;
import io.convoy.cli.reports.ReportCommand;
import io.convoy.common.base.Failures;
import io.convoy.common.base.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The root command {@code convoy} with all of its subcommands. The exit code is 0 for success, 1 for a failure, and 2
 * for a usage error or if differences were found.
 */
@Command(
        name = "convoy",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class,
        description = "Moves fleets of Apache Cassandra and Apache Kafka clusters.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        subcommands = {
            UpCommand.class,
            SandboxCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            CompletionCommand.class,
            ImportCommand.class,
            RulesCommand.class,
            ApplicationsCommand.class,
            TargetCommand.class,
            AssessCommand.class,
            InventoryCommand.class,
            RehearsalCommand.class,
            PlanCommand.class,
            ReviewCommand.class,
            ApproveCommand.class,
            OrdersCommand.class,
            NetworkCommand.class,
            ProvisionerCommand.class,
            ControlsCommand.class,
            PeopleCommand.class,
            ReportCommand.class,
            SizeCommand.class,
            CostCommand.class,
            PricesCommand.class,
            AftercareCommand.class,
            RepairCommand.class,
            ProgramCommand.class,
            GetCommand.class,
            StatusCommand.class,
            ExplainCommand.class,
            ScheduleCommand.class,
            ForecastCommand.class,
            WatchCommand.class,
            LogsCommand.class,
            EventsCommand.class,
            EvidenceCommand.class,
            DiffCommand.class,
            AuditCommand.class,
            ExportCommand.class,
            SimulateCommand.class,
            LoginCommand.class,
            LogoutCommand.class,
            TokenCommand.class,
            ContextCommand.class
        })
final class ConvoyCommand implements Runnable {

    @picocli.CommandLine.Spec
    CommandSpec spec;

    static CommandLine createCommandLine() {
        CommandLine convoy = createWithoutGroups();
        // A command has only one parent, so the groups get instances of their own.
        Map<String, CommandLine> members = createWithoutGroups().getSubcommands();
        for (CommandGroup group : CommandGroup.values()) {
            convoy.addSubcommand(createGroup(group, members));
        }
        configure(convoy).getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, new GroupedCommandListRenderer());
        return convoy;
    }

    private static CommandLine createWithoutGroups() {
        CommandLine convoy = new CommandLine(new ConvoyCommand());
        ServiceLoader.load(OptionalCommand.class).forEach(convoy::addSubcommand);
        SteeringCommands.list().forEach(convoy::addSubcommand);
        return convoy;
    }

    private static CommandLine createGroup(CommandGroup group, Map<String, CommandLine> commands) {
        CommandSpec groupSpec = CommandSpec.create().name(group.commandName()).mixinStandardHelpOptions(true);
        groupSpec.usageMessage().description(group.purpose() + ".").synopsisSubcommandLabel("COMMAND");
        group.listMembers().stream()
                .filter(commands::containsKey)
                .forEach(name -> groupSpec.addSubcommand(name, commands.get(name)));
        return new CommandLine(groupSpec);
    }

    /**
     * Creates a command line that can execute these arguments. It sets up as few subcommands as the first argument
     * allows, because picocli takes half a second to inspect all of them.
     */
    static CommandLine createCommandLineFor(String... arguments) {
        return Stream.concat(
                        Stream.of(
                                ConvoyCommand.class.getAnnotation(Command.class).subcommands()),
                        SteeringCommands.list())
                .filter(command -> arguments.length > 0
                        && !command.equals(CompletionCommand.class)
                        && command.getAnnotation(Command.class).name().equals(arguments[0]))
                .findFirst()
                .map(command -> configure(new CommandLine(CommandSpec.create().name("convoy")).addSubcommand(command)))
                .orElseGet(ConvoyCommand::createCommandLine);
    }

    private static CommandLine configure(CommandLine convoy) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(convoy.getHelpSectionMap());
        sections.replaceAll((key, section) -> help -> Launcher.adapt(section.render(help)));
        return convoy.setHelpSectionMap(sections)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(ConvoyCommand::reportFailure);
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "Name a command");
    }

    private static int reportFailure(Exception e, CommandLine command, CommandLine.ParseResult arguments) {
        command.getErr().println(command.getColorScheme().errorText(Launcher.adapt(Failures.describe(e))));
        if (e instanceof Refusal refusal) {
            refusal.problems().forEach(problem -> command.getErr().println("  " + problem));
        }
        return 1;
    }
}

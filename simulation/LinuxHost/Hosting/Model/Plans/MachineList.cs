using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Translates between a system and its machines as <see cref="HostedCommandText"/>. Paths stay as they are written.</summary>
internal static class MachineList
{
    /// <summary>Returns a system with a service for each machine. The last one is the workload.</summary>
    /// <exception cref="UsageException">A text is malformed.</exception>
    public static HostedSystem ToSystem(IEnumerable<string> machines)
    {
        HostedService[] services = [.. machines.Select(HostedCommandText.Read).Select(ToService)];
        return new HostedSystem(services, services is [.., var last] ? last.Name : string.Empty) { Rules = SystemRules.OfMachines };
    }

    public static string[] Of(HostedSystem system) =>
    [
        .. SystemPlan.InMachineOrder(system).SelectMany(SystemPlan.MachinesOf, static (service, name) => HostedCommandText.Format(
            service.Program.ToCommand(name) with { Program = service.Program.Path, WorkingFolder = service.Program.WorkingFolder })),
    ];

    private static HostedService ToService(HostedCommand command)
    {
        Dictionary<string, string> variables = new(StringComparer.Ordinal);
        foreach (string[] variable in command.Variables.Select(static text => text.Split('=', 2)))
        {
            variables[variable[0]] = variable[1];
        }

        return new HostedService(
            command.Machine, new(command.Program, command.Arguments) { Environment = variables, WorkingFolder = command.WorkingFolder });
    }
}

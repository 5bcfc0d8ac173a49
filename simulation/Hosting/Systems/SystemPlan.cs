using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Running;

namespace SimGraph.Hosting.Systems;

/// <summary>Turns the description of a system into the plan of its runs.</summary>
internal static class SystemPlan
{
    /// <summary>The names of the machines that run a service.</summary>
    public static IEnumerable<string> MachinesOf(HostedService service) =>
        service.Replicas == 1 ? [service.Name] : Enumerable.Range(1, service.Replicas).Select(number => $"{service.Name}-{number}");

    /// <param name="system">The system to run.</param>
    /// <param name="options">The options of the command or the test, which take precedence over those of the system.</param>
    /// <exception cref="FormatException">The system is invalid.</exception>
    public static HostedPlan Of(HostedSystem system, HostedPlan options)
    {
        HostedService[] services = [.. system.Services.OrderBy(service => service.Name == system.Workload)];
        RunCalendar calendar = RunCalendar.Of(system.Start, system.Duration);
        return options with
        {
            System = system,
            Machines =
                [.. services.SelectMany(MachinesOf, static (service, name) => HostedCommandText.Format(service.Program.ToCommand(name)))],
            Unreliable =
                [.. services.Where(service => service.IsUnreliable || options.Unreliable.Contains(service.Name)).SelectMany(MachinesOf)],
            MayLeak = [.. services.Where(static service => service.MayLeak).SelectMany(MachinesOf)],
            Calendar = calendar with
            {
                ChosenStart = options.Calendar.ChosenStart ?? calendar.ChosenStart,
                Duration = options.Calendar.Duration ?? calendar.Duration,
            },
            Variables = [.. system.Environment.Select(static variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal)],
            ChecksLeaks = true,
            ChecksServices = true,
            FindsRaces = options.FindsRaces || system.FindsRaces,
            IgnoredChecks = [.. options.IgnoredChecks.Union(system.IgnoredChecks)],
            AllowedLeaks = [.. options.AllowedLeaks.Union(system.AllowedLeaks)],
            AllowedCalls = [.. options.AllowedCalls.Union(system.AllowedCalls)],
        };
    }
}

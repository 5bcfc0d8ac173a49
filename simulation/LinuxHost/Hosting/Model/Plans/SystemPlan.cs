using SimGraph.Hosting.Model.Description;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Turns the description of a system into the plan of its runs.</summary>
internal static class SystemPlan
{
    /// <summary>The names of the machines that run a service.</summary>
    public static IEnumerable<string> MachinesOf(HostedService service) =>
        service.Replicas == 1 ? [service.Name] : Enumerable.Range(1, service.Replicas).Select(number => $"{service.Name}-{number}");

    /// <summary>The services in the order of their machines. The workload is the last.</summary>
    public static IEnumerable<HostedService> InMachineOrder(HostedSystem system) =>
        system.Services.OrderBy(service => service.Name == system.Workload);

    /// <summary>The services, each after its dependencies.</summary>
    /// <exception cref="InvalidSystemException">The dependencies form a cycle.</exception>
    public static IReadOnlyList<HostedService> InStartOrder(HostedSystem system)
    {
        List<HostedService> ordered = [];
        List<string> path = [];
        foreach (HostedService service in system.Services)
        {
            Visit(service);
        }

        return ordered;

        void Visit(HostedService service)
        {
            if (path.IndexOf(service.Name) is >= 0 and var first)
            {
                throw new InvalidSystemException(
                    $"the dependencies form a cycle: {string.Join(" -> ", path[first..])} -> {service.Name}",
                    service.Name, nameof(service.DependsOn));
            }

            if (!ordered.Exists(done => done.Name == service.Name))
            {
                path.Add(service.Name);
                foreach (HostedService other in system.Services.Where(other => service.DependsOn.Any(one => one.Service == other.Name)))
                {
                    Visit(other);
                }

                path.RemoveAt(path.Count - 1);
                ordered.Add(service);
            }
        }
    }

    /// <summary>Whether the service is the workload or the check.</summary>
    public static bool IsTest(HostedSystem system, HostedService service) =>
        service.Name == system.Workload || service.Name == system.Check;

    /// <summary>Whether a service runs in an image, and is expected to serve others until it is stopped.</summary>
    public static bool IsImageServer(HostedSystem system, HostedService service) =>
        service is { Program.Root.Ports: [_, ..] } or { Program.Root: not null, Health: not null }
        && !IsTest(system, service) && !system.Services.Any(other => AwaitsCompletion(other, service));

    public static bool AwaitsCompletion(HostedService dependent, HostedService service) =>
        dependent.DependsOn.Any(dependency => dependency.Service == service.Name && dependency.Condition == ServiceCondition.Completed);

    /// <summary>Whether a program that has ended by itself starts again. One whose end is awaited does so only after a failure.</summary>
    public static bool Restarts(HostedSystem system, HostedService service, int exitCode) =>
        service.Restart != RestartPolicy.Never && !IsTest(system, service)
        && (exitCode != 0 || (service.Restart == RestartPolicy.Always && !system.Services.Any(other => AwaitsCompletion(other, service))));

    /// <param name="system">The system to run.</param>
    /// <param name="options">The options of the command or the test, which take precedence over those of the system.</param>
    /// <exception cref="UsageException">The system is invalid.</exception>
    public static HostedPlan Of(HostedSystem system, HostedPlan options)
    {
        SystemValidation.Check(system);
        FaultValidation.Check(system);
        HostedService[] services = [.. InMachineOrder(system)];
        RunCalendar calendar = RunCalendar.Of(system.Start, system.Duration)
            .In(options.Calendar.TimeZone ?? system.TimeZone, options.Calendar.Culture ?? system.Culture);
        HostedPlan plan = options with
        {
            System = system,
            Unreliable =
                [.. services.Where(service => service.IsUnreliable || options.Unreliable.Contains(service.Name)).SelectMany(MachinesOf)],
            Calendar = calendar with
            {
                ChosenStart = options.Calendar.ChosenStart ?? calendar.ChosenStart,
                Duration = options.Calendar.Duration ?? calendar.Duration,
            },
            Variables = [.. system.Environment.Select(static variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal)],
            ChecksLeaks = true,
            NotesIdleLeaks = !options.ChecksLeaks,
            ChecksServices = true,
            FindsRaces = options.FindsRaces || system.FindsRaces || system.ForbidsRaces,
            IgnoredChecks = [.. options.IgnoredChecks.Union(system.IgnoredChecks)],
            AllowedLeaks = [.. options.AllowedLeaks.Union(system.AllowedLeaks)],
            AllowedCalls = [.. options.AllowedCalls.Union(system.AllowedCalls)],
        };

        // A recording may be replayed from another folder.
        return PlanPaths.Replace(plan, Path.GetFullPath, Path.GetFullPath);
    }
}

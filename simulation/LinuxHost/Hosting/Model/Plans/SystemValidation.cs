using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Rules.Exceptions;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Finds the first problem of a <see cref="HostedSystem"/>.</summary>
internal static class SystemValidation
{
    public const int MachinesMax = 100;

    private const int NameLengthMax = 253;
    private const int RetriesMax = 100_000;
    private static readonly TimeSpan TimeMax = TimeSpan.FromDays(30);
    private static readonly string[] ReservedNames = ["localhost", "world", "dead-address"];

    /// <exception cref="InvalidSystemException">The system has a problem.</exception>
    public static void Check(HostedSystem system)
    {
        foreach (HostedService service in system.Services)
        {
            CheckService(service);
        }

        CheckMachines(system);
        if (!system.IsOfScenario)
        {
            CheckRole(system, system.Workload, nameof(system.Workload), "workload");
        }

        if (system.Check is { } check)
        {
            CheckRole(system, check, nameof(system.Check), "check");
            Require(check != system.Workload, null, nameof(system.Check), $"the service '{check}' cannot be both workload and check");
        }

        CheckTime(system.CheckTimeout, null, nameof(system.CheckTimeout), "the timeout of the check");
        Require(!(system.FaultTime <= TimeSpan.Zero), null, nameof(system.FaultTime), "the fault time must be positive");
        Require(!(system.FaultTime > RunCalendar.DurationMax), null, nameof(system.FaultTime), "the fault time exceeds ten years");
        CheckTime(system.OutageMax, null, nameof(system.OutageMax), "the longest outage");
        Require(!system.ForbiddenOutput.Any(string.IsNullOrEmpty), null, nameof(system.ForbiddenOutput), "a forbidden output is empty");
        if (HostedChecks.FindUnknown(system.IgnoredChecks) is { } unknown)
        {
            throw new InvalidSystemException(unknown, null, nameof(system.IgnoredChecks));
        }

        foreach (HostedService service in system.Services)
        {
            CheckDependencies(system, service);
            PresetValidation.Check(system, service);
        }

        _ = SystemPlan.InStartOrder(system);
    }

    /// <summary>Checks services that join a running system.</summary>
    /// <exception cref="InvalidSystemException">A service has a problem, or does not fit into the system.</exception>
    public static void CheckAdded(HostedSystem system, params IReadOnlyList<HostedService> services)
    {
        services.ToList().ForEach(CheckService);
        CheckMachines(system with { Services = [.. system.Services, .. services] });
    }

    private static void CheckService(HostedService service)
    {
        string name = service.Name;
        foreach (string host in service.Aliases.Prepend(name))
        {
            string member = host == name ? nameof(service.Name) : nameof(service.Aliases);
            Require(
                host is { Length: > 0 and <= NameLengthMax }
                    && host.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.'),
                name, member, $"'{host}' is not a valid host name: use letters, digits, '-', '_' and '.'");
            Require(!ReservedNames.Contains(host, StringComparer.OrdinalIgnoreCase), name, member, $"the name '{host}' is reserved");
        }

        Require(
            service.Replicas is > 0 and <= MachinesMax, name, nameof(service.Replicas),
            $"the service '{name}' has {service.Replicas} replicas, but must have 1 to {MachinesMax}");
        CheckTime(service.StopTimeout, name, nameof(service.StopTimeout), $"the stop timeout of '{name}'");
        Require(
            service.StopSignal is > 0 and <= SignalNames.Max, name, nameof(service.StopSignal),
            $"the stop signal of '{name}' must be a number from 1 to {SignalNames.Max}");
        Require(
            !service.ToleratedExitCodes.Contains(0), name, nameof(service.ToleratedExitCodes),
            $"the tolerated exit codes of '{name}' include 0, which means success");
        Require(IsFullPath(service.ImageFolder), name, nameof(service.ImageFolder), $"the image folder of '{name}' is not a full path");
        Require(
            IsFullPath(service.WorkingFolder ?? "/"), name, nameof(service.WorkingFolder),
            $"the working folder of '{name}' is not a full path");
        string? variable = service.Program.Environment.Keys.FirstOrDefault(static key => !HostedCommandText.IsVariableName(key));
        Require(variable is null, name, nameof(service.Program), $"'{variable}' is not a valid name of an environment variable");
        foreach (ServiceVolume volume in service.Volumes)
        {
            CheckVolume(name, volume);
        }

        if (service.Health is { } health)
        {
            CheckHealth(name, health);
        }
    }

    private static bool IsFullPath(string path) => path.StartsWith('/') && !path.Contains('\0', StringComparison.Ordinal);

    private static void CheckVolume(string service, ServiceVolume volume)
    {
        const string Member = nameof(HostedService.Volumes);
        Require(
            IsFullPath(volume.Target) && Path.GetFullPath(volume.Target) != "/", service, Member,
            $"the volume target '{volume.Target}' of '{service}' is not a full path below /");
        if (volume.Source is not { } source)
        {
            return;
        }

        string subject = $"the volume source {source} of '{service}'";
        Require(Path.Exists(source), service, Member, $"{subject} does not exist");
        try
        {
            Require(
                VolumeContent.Fits(source), service, Member,
                $"{subject} has more than {VolumeContent.BytesMax >> 20} MiB or {VolumeContent.EntriesMax} entries");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new InvalidSystemException($"{subject} cannot be read: {failure.Message}", service, Member);
        }
    }

    private static void CheckHealth(string service, HealthCheck health)
    {
        const string Member = nameof(HostedService.Health);
        Require(
            health.Command is [_, ..] || (Uri.TryCreate(health.Address, UriKind.Absolute, out Uri? address)
                && (address is { Scheme: "http" or "https" or "tcp", Port: > 0 } || Preset.OfScheme(address.Scheme) is not null)),
            service, Member, $"the health check '{health.Address}' of '{service}' is neither an HTTP address nor tcp://localhost:PORT");
        CheckTime(health.Interval, service, Member, $"the interval of the health check of '{service}'");
        CheckTime(health.Timeout, service, Member, $"the timeout of the health check of '{service}'");
        if (health.StartPeriod != TimeSpan.Zero)
        {
            CheckTime(health.StartPeriod, service, Member, $"the start period of the health check of '{service}'");
        }

        Require(
            health.Retries is > 0 and <= RetriesMax, service, Member, $"the health check of '{service}' needs 1 to {RetriesMax} retries");
    }

    // Several services may share an alias, but a machine needs a name of its own.
    private static void CheckMachines(HostedSystem system)
    {
        long machines = system.Services.Sum(static service => (long)service.Replicas);
        Require(
            machines <= MachinesMax, null, nameof(system.Services),
            $"the system has {machines} machines, but at most {MachinesMax} can run");
        var owners = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (HostedService service in system.Services)
        {
            foreach (string name in SystemPlan.MachinesOf(service).Prepend(service.Name).Distinct())
            {
                Require(
                    owners.TryAdd(name, service.Name), service.Name, nameof(service.Name),
                    owners[name] == service.Name ? $"there are two services named '{name}'"
                        : $"the services '{owners[name]}' and '{service.Name}' both use the name '{name}'");
            }
        }
    }

    private static void CheckRole(HostedSystem system, string name, string member, string role)
    {
        HostedService? service = system.Services.FirstOrDefault(service => service.Name == name);
        Require(service is not null, null, member, $"the {role} '{name}' is not a service; {ListServices(system)}");
        Require(!service!.StartsOnDemand, name, nameof(service.StartsOnDemand), $"the {role} '{name}' cannot start on demand");
    }

    private static void CheckDependencies(HostedSystem system, HostedService service)
    {
        const string Member = nameof(service.DependsOn);
        foreach (string name in service.DependsOn.Select(static dependency => dependency.Service))
        {
            string subject = $"the service '{service.Name}' depends on '{name}'";
            HostedService? other = system.Services.FirstOrDefault(other => other.Name == name);
            Require(other is not null, service.Name, Member, $"{subject}, which is not a service; {ListServices(system)}");
            Require(!other!.StartsOnDemand || service.StartsOnDemand, service.Name, Member, $"{subject}, which only a script starts");
        }

        // A cycle through the workload is reported as a cycle.
        foreach (string name in service.DependsOn.Select(static dependency => dependency.Service))
        {
            if (name == system.Check || (name == system.Workload && service.Name != system.Check))
            {
                _ = SystemPlan.InStartOrder(system);
                throw new InvalidSystemException(
                    $"the service '{service.Name}' depends on the {(name == system.Check ? "check" : "workload")} '{name}', "
                        + "which starts only after it",
                    service.Name, Member);
            }
        }
    }

    private static string ListServices(HostedSystem system) => system.Services.Count == 0 ? "there are no services"
        : $"the services are: {string.Join(", ", system.Services.Select(static service => service.Name))}";

    private static void CheckTime(TimeSpan? time, string? service, string member, string what) =>
        Require(!(time <= TimeSpan.Zero || time > TimeMax), service, member, $"{what} must be positive, and at most 30 days");

    private static void Require(bool condition, string? service, string member, string message)
    {
        if (!condition)
        {
            throw new InvalidSystemException(message, service, member);
        }
    }
}

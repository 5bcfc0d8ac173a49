// A recording has a service as the user has described it. What the image adds depends on this machine, so it is added before the runs.

using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Gives the services of official images what their images would: variables, arguments and an initialised data folder.</summary>
/// <param name="progress">Receives the name of each server, and messages about slow steps.</param>
internal sealed class PresetServices(Action<string> progress)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(string, string?, string), InstalledServer> _servers = [];
    private readonly Dictionary<string, HostedSystem> _prepared = new(StringComparer.Ordinal);
    private readonly HashSet<string> _announced = new(StringComparer.Ordinal);
    private DataFolders? _folders;

    /// <summary>Adds the name and version of each server, so that a replay can report another one.</summary>
    public BuildIdentity Identify(BuildIdentity build, IEnumerable<HostedPlan> plans)
    {
        lock (_gate)
        {
            IEnumerable<KeyValuePair<string, Guid>> servers = plans.SelectMany(PlanServers.Of)
                .Select(service => KeyValuePair.Create($"{service.Name}: {ServerOf(service).Name}", Guid.Empty));
            return new BuildIdentity([.. build.Modules.Union(servers).OrderBy(static module => module.Key, StringComparer.Ordinal)]);
        }
    }

    /// <summary>Returns the names and versions that <see cref="Identify"/> has added.</summary>
    public static IEnumerable<string> ServersIn(BuildIdentity build) =>
        build.Modules.Where(static module => module.Value == Guid.Empty).Select(static module => module.Key);

    /// <param name="plan">A plan whose programs are resolved.</param>
    /// <param name="launcher">Runs the jobs that create data folders.</param>
    /// <param name="cancellation">Cancels those jobs.</param>
    /// <exception cref="UsageException">A server is not installed, or its data folder cannot be initialised.</exception>
    public HostedPlan Prepare(HostedPlan plan, IJobRunner launcher, CancellationToken cancellation)
    {
        if (!PlanServers.Of(plan).Any() && !plan.System.Services.Any(service => BootsAlone(plan.System, service)))
        {
            return plan;
        }

        string key = PlanText.Write(plan.System!);
        lock (_gate)
        {
            DataFolders folders = FoldersOf(launcher);
            if (folders.HasLostFolder())
            {
                _prepared.Clear();
            }

            if (!_prepared.TryGetValue(key, out HostedSystem? system))
            {
                _prepared[key] = system = Prepare(plan.System!, folders, cancellation);
            }

            return plan with { System = system };
        }
    }

    /// <summary>Returns null unless the container is the server of an image, and boots without looking for other machines.</summary>
    public FirstBoot? BootContainer(HostedService service, IJobRunner launcher, CancellationToken cancellation)
    {
        lock (_gate)
        {
            FirstBoot? boot = service.Program.Root is { Ports: [_, ..] } ? FoldersOf(launcher).Boot(service, cancellation) : null;
            return boot is { UnknownNames: [] } ? boot : null;
        }
    }

    /// <summary>Says that a server starts on <c>localhost</c>, in place of the line about its image.</summary>
    public void AnnounceLocal(HostedService service, int port)
    {
        lock (_gate)
        {
            InstalledServer server = InstalledServer.Of(service);
            _announced.Add(DescribeUse(service, server));
            Announce($"A test connects to localhost:{port}, so {server.Name} ({server.Path}) starts there inside the simulation.");
        }
    }

    /// <summary>Returns none unless the service is an installed server.</summary>
    public ServerDifference[] DifferencesOf(HostedService? service, bool isLocal = false)
    {
        if (service is null || Preset.OfServer(service) is null)
        {
            return [];
        }

        lock (_gate)
        {
            return [.. ServerOf(service).DifferencesFrom(service, isLocal)];
        }
    }

    /// <summary>Removes the data folders that killed commands have begun.</summary>
    public static void RemoveUnfinished(IJobRunner launcher) => ScratchFolder.RemoveAbandonedIn(CacheOf(launcher));

    private static string DescribeUse(HostedService service, InstalledServer server) =>
        $"{service.Name} uses {server.Describe(service.Image!)}.";

    private static string CacheOf(IJobRunner launcher) => Path.Join(launcher.Cache, "data");

    private DataFolders FoldersOf(IJobRunner launcher) => _folders ??= new(CacheOf(launcher), launcher, progress);

    // The first boot of any other service depends on its peers, or on what a script has prepared.
    private static bool BootsAlone(HostedSystem system, HostedService service) =>
        SystemPlan.IsImageServer(system, service) && service is { Replicas: 1, DependsOn: [], StartsOnDemand: false }
        && !system.Scripts.Any(one => one.Phase == ScriptPhase.Setup && one.Steps.Any(step => step.Targets.Contains(service.Name)));

    private FirstBoot? Boot(HostedSystem system, HostedService service, DataFolders folders, CancellationToken cancellation)
    {
        var variables = service.Program.Environment.UnionBy(system.Environment, static one => one.Key).ToDictionary();
        IEnumerable<string> peers = system.Services.Where(other => other.Name != service.Name)
            .SelectMany(static other => SystemPlan.MachinesOf(other).Append(other.Name).Concat(other.Aliases));
        HostedService alone = service with
        {
            Program = service.Program with { Environment = variables },
            Aliases = [.. service.Aliases.Except(peers, StringComparer.OrdinalIgnoreCase)],
        };
        FirstBoot? boot = folders.Boot(alone, cancellation);
        string? peer = peers.Intersect(boot?.UnknownNames ?? [], StringComparer.OrdinalIgnoreCase).FirstOrDefault();
        if (boot is not null && peer is null)
        {
            return boot;
        }

        string reason = peer is null ? "it does not become healthy and stop when it runs alone" : $"it looks for {peer}";
        progress($"Every run repeats the first boot of {service.Name}, because {reason}.");
        return null;
    }

    private HostedSystem Prepare(HostedSystem system, DataFolders folders, CancellationToken cancellation)
    {
        var setup = new ServerSetup(system, ServerOf, folders);
        HostedSystem prepared = system with
        {
            Services = [.. system.Services.Select(OfService)],
            Scripts = [.. system.Scripts.Select(script => script with { Steps = [.. script.Steps.Select(OfStep)] })],
        };
        _ = SystemPlan.InStartOrder(prepared);
        return prepared;

        HostedService OfService(HostedService service)
        {
            if (BootsAlone(system, service))
            {
                return service with { FirstBoot = Boot(system, service, folders, cancellation) };
            }

            HostedService withData = AddData(setup, service, cancellation);
            return withData with { Program = OfProgram(service, service.Program)!, Upgrade = OfProgram(service, service.Upgrade) };
        }

        HostedStep OfStep(HostedStep step) => step.Program is null ? step : step with
        {
            Program = OfProgram(
                system.Services.First(service => SystemPlan.MachinesOf(service).Append(service.Name).Contains(step.Targets[0])),
                step.Program),
        };

        HostedProgram? OfProgram(HostedService service, HostedProgram? program)
        {
            if (service.Image is null || program is null)
            {
                return program;
            }

            program = ServerCommand.WithSearchPath(ServerOf(service), program);
            if (Preset.OfServer(service, program) is not { } preset)
            {
                return program;
            }

            if (!ServerCommand.NamesServer(preset, program))
            {
                program = EntryScript.AddTo(ServerOf(service), program);
            }

            return preset.Configure(service, preset.Connect(setup, service, program));
        }
    }

    private HostedService AddData(ServerSetup setup, HostedService service, CancellationToken cancellation)
    {
        try
        {
            return Preset.OfServer(service)?.AddData(setup, service, cancellation) ?? service;
        }
        catch (UsageException failure)
        {
            var evidence = new StandInEvidence();
            evidence.Add(DifferencesOf(service));
            if (evidence.Explain(failure.Message) is not { } cause)
            {
                throw;
            }

            throw new UsageException($"{cause}\n{failure.Message}", failure);
        }
    }

    private InstalledServer ServerOf(HostedService service)
    {
        (string, string?, string) key = (service.Name, service.Image, service.Program.Path);
        if (!_servers.TryGetValue(key, out InstalledServer? server))
        {
            _servers[key] = server = InstalledServer.Of(service);
            Announce(DescribeUse(service, server));
            if (!server.Fits(service.Image!))
            {
                AnnounceRemedy(service.Image!);
            }

            if (PresetImage.Parse(service.Image)!.MayBeMirror)
            {
                Announce($"{InstalledServer.DescribeMirror(service.Image!)}. If it is none, {ServerDifference.UseImage}.");
            }

            foreach (ServerDifference difference in Preset.OfServer(service)?.DifferencesOf(server, service) ?? [])
            {
                Announce($"{difference.Text}: {difference.Remedy}.");
            }
        }

        return server;
    }

    private void AnnounceRemedy(string image)
    {
        if (new ServerSearch(image, Environment.GetEnvironmentVariable).StartFailure is { } failure)
        {
            Announce($"{failure}.");
        }

        Announce($"To get the server of {image}, {ServerPackages.HowToInstall(image)}.");
    }

    private void Announce(string message)
    {
        if (_announced.Add(message))
        {
            progress(message);
        }
    }
}

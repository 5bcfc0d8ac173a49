using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Services;

/// <summary>Services whose programs are built, whose images are unpacked, and whose servers have their data. All runs share them.</summary>
/// <param name="Services">The services.</param>
/// <param name="Builds">The versions of their servers and images, for recordings.</param>
internal sealed record PreparedServices(IReadOnlyList<HostedService> Services, IReadOnlyList<KeyValuePair<string, Guid>> Builds)
{
    private const string ProgramFolder = "/app";

    /// <summary>Has the time zone and the culture that a Compose file has chosen.</summary>
    public RunCalendar Calendar { get; private init; } = new();

    public static PreparedServices Of(ILibraryRun run, HostedService[] services)
    {
        var system = new HostedSystem(services, string.Empty) { IsOfScenario = true };
        return OutsideRun.Once(OutsideRun.Call(() => PlanText.Write(system)), () =>
        {
            SystemValidation.Check(system);
            return Prepare(run, system);
        });
    }

    public static PreparedServices OfCompose(ILibraryRun run, string[] files, Dictionary<string, string> variables) =>
        OutsideRun.Once((files, variables, OutsideRun.Call(() => Array.ConvertAll(files, FileContent.StampOf))), () =>
        {
            HostedSystem system = SystemReader.ReadForScenario(
                files, name => variables.GetValueOrDefault(name) ?? Environment.GetEnvironmentVariable(name));
            string[] ignored = system.Scripts is [] ? [] : ["The script of x-simgraph does not apply: the scenario injects the faults."];
            Array.ForEach([.. system.Notes, .. ignored], Console.Error.WriteLine);
            HostedService OfScenario(HostedService service) => service with
            {
                StartsOnDemand = service.StartsOnDemand || SystemPlan.IsTest(system, service),
                Restart = SystemPlan.IsTest(system, service) ? RestartPolicy.Never : service.Restart,
                Program = service.Program with
                {
                    Environment = service.Program.Environment.UnionBy(system.Environment, static one => one.Key).ToDictionary(),
                },
            };
            return Prepare(run, new HostedSystem([.. system.Services.Select(OfScenario)], string.Empty))
                with { Calendar = new RunCalendar().In(system.TimeZone, system.Culture) };
        });

    private static PreparedServices Prepare(ILibraryRun run, HostedSystem system)
    {
        // A project that the tests do not reference is built now.
        var plan = new HostedPlan { System = system with { Services = [.. system.Services.Select(one => one with { Upgrade = null })] } };
        plan = PlanPaths.Replace(plan, path => run.FindProject(path) ?? path, Path.GetFullPath);
        plan = new ProgramFiles(Console.Error.WriteLine).Resolve(plan, CancellationToken.None);
        static bool IsNative(HostedService service) => service.IsNative || ProgramKind.IsNative(service.Program.Path);
        if (plan.System.Services.Any(IsNative))
        {
            MachineCheck.RequireNative();
        }

        (var presets, var jobs) = (new PresetServices(Console.Error.WriteLine), new JobsInProcess());
        PresetServices.RemoveUnfinished(jobs);
        IEnumerable<string> servers = PresetServices.ServersIn(presets.Identify(new([]), [plan])).Concat(PlanServers.DescribeImages(plan));
        return new(
            [.. presets.Prepare(plan, jobs, CancellationToken.None).System.Services
                .Select(one => IsNative(one) ? one : InProgramFolder(one))],
            [.. servers.Select(static server => KeyValuePair.Create(server, Guid.Empty))]);
    }

    // The folder of a built program hides the real files at its place, so it cannot be the root.
    private static HostedService InProgramFolder(HostedService service)
    {
        string own = service.ImageFolder == "/" ? ProgramFolder : service.ImageFolder;
        bool startsThere = service.WorkingFolder is null || service.WorkingFolder == service.ImageFolder;
        return service with { ImageFolder = own, WorkingFolder = startsThere ? own : service.WorkingFolder };
    }
}

using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Services;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting;

/// <summary>
/// Adds real servers and Compose files to a scenario of SimGraph.Interception. They are prepared once for all runs. If they cannot run on
/// this computer, the run fails as <c>harness.cannot-run</c>, with the remedy.
/// </summary>
public static class WorldServices
{
    /// <summary>Adds a machine, starts a server on it, and waits until that accepts clients.</summary>
    /// <param name="world">The world of the calling scenario.</param>
    /// <param name="service">Such as <c>HostedService.PostgreSql("db")</c>, with one replica.</param>
    public static async Task<ServiceMachine> AddAsync(this World world, HostedService service)
    {
        ArgumentNullException.ThrowIfNull(service);
        ArgumentOutOfRangeException.ThrowIfNotEqual(service.Replicas, 1);
        return (await world.AddAsync([service]))[service.Name];
    }

    /// <summary>Adds services that have replicas or refer to each other, such as a primary and its standby, and waits for all.</summary>
    /// <param name="world">The world of the calling scenario.</param>
    /// <param name="services">The services. Each starts when its dependencies are healthy.</param>
    public static Task<ServiceMachines> AddAsync(this World world, params IReadOnlyList<HostedService> services)
    {
        ArgumentNullException.ThrowIfNull(services);
        ILibraryRun run = RunOf(world);
        return StartAsync(run, PreparedServices.Of(run, [.. services]));
    }

    /// <summary>
    /// Adds the services of Compose files, starts them, and waits until they are healthy. A workload and a check do not start before
    /// <see cref="ServiceMachine.RunAsync"/>.
    /// </summary>
    /// <param name="world">The world of the calling scenario.</param>
    /// <param name="files">
    /// Later ones override earlier ones. A relative path begins at the output folder of the tests, or at the nearest folder above it.
    /// </param>
    public static Task<ServiceMachines> AddComposeAsync(this World world, params IReadOnlyList<string> files) =>
        world.AddComposeAsync(files, new Dictionary<string, string>());

    /// <summary>Adds the services of Compose files that refer to variables.</summary>
    /// <param name="world">The world of the calling scenario.</param>
    /// <param name="files">The files.</param>
    /// <param name="variables">The values of <c>${NAME}</c>. They override the real environment and <c>.env</c>.</param>
    public static Task<ServiceMachines> AddComposeAsync(
        this World world, IReadOnlyList<string> files, IReadOnlyDictionary<string, string> variables)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentOutOfRangeException.ThrowIfZero(files.Count, nameof(files));
        ILibraryRun run = RunOf(world);
        return StartAsync(run, PreparedServices.OfCompose(run, [.. files.Select(OutsideRun.FullPathOf)], new(variables)));
    }

    private static ILibraryRun RunOf(World world) => OutsideRun.Current is { } run && run.World == world
        && run.Caller.Machine == world.Harness ? run : throw new InvalidOperationException("only the scenario of a world can add services");

    private static async Task<ServiceMachines> StartAsync(ILibraryRun run, PreparedServices prepared)
    {
        var services = RunServices.Of(run);
        IReadOnlyList<Replica> replicas = await services.AddAsync(prepared);
        return new(
            [.. replicas.Select(replica => new ServiceMachine(services.Machines, replica))],
            [.. replicas.Where(static replica => replica.ShouldRun).Select(static replica => replica.Machine)]);
    }
}

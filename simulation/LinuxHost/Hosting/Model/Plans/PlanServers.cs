using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>The services of a plan for whose images installed servers stand in.</summary>
internal static class PlanServers
{
    private const int ShortDigestLength = 19;

    /// <summary>Replaces the servers of a recorded plan that this machine has in another place.</summary>
    /// <exception cref="UsageException">A server is not installed.</exception>
    public static HostedPlan Relocate(HostedPlan plan)
    {
        foreach (HostedService service in Of(plan).Where(static service => !File.Exists(service.Program.Path)))
        {
            string? recorded = Path.GetDirectoryName(service.Program.Path);
            InstalledServer server = InstalledServer.Require(service.Name, service.Image!);
            plan = PlanPaths.Replace(
                plan, path => Path.GetDirectoryName(path) == recorded ? ServerCommand.Find(server, [path])?.Path ?? path : path,
                static path => path);
        }

        return plan;
    }

    /// <summary>Names the real image of each service that has one, with the beginning of its digest.</summary>
    public static IEnumerable<string> DescribeImages(HostedPlan plan) =>
        from service in plan.System.Services
        let root = service.Program.Root
        where root is not null
        select $"{service.Name}: {root.Name} {string.Concat(root.Digest.Take(ShortDigestLength))}";

    /// <summary>The services that have a preset.</summary>
    public static IEnumerable<HostedService> Of(HostedPlan plan) =>
        plan.System.Services.Where(static service => service.Image is not null);
}

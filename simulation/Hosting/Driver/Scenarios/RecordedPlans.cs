using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Completes the plan of a recording with what belongs to this machine: its paths and its secrets.</summary>
internal static class RecordedPlans
{
    /// <exception cref="UsageException">The plan cannot be read, or a secret is missing.</exception>
    public static RunArtifact Complete(RunArtifact artifact, string folder)
    {
        var recorded = (HostedPlan)PlanText.Read(artifact.Plan!, typeof(HostedPlan));
        if (recorded is { Test: not null, ContainerImages: null })
        {
            recorded = recorded with { ContainerImages = new Dictionary<string, string>() };
        }

        HostedPlan plan = PlanPaths.MoveTo(recorded, folder);
        var changed = new SortedSet<string>(StringComparer.Ordinal);
        if (PlanSecrets.Reference.IsMatch(artifact.Plan!) || plan.System.Files.Any(AppHost.IsProgram))
        {
            // Reading an AppHost generates files, which another clone did not have before.
            var secrets = new PlanSecrets(ReadAgain(plan));
            plan = secrets.Reveal(PlanPaths.MoveTo(recorded, folder), changed);
        }

        // A repair may be a new migration.
        if (plan.Http is { } suite && TestPlan.AssemblyOf(plan) is var assembly && File.Exists(assembly))
        {
            plan = plan with { Http = new ProjectFiles(FolderOf(plan), assembly).WithSchema(suite, plan.System) };
        }

        // As with another build, a run with another value may differ without being nondeterministic.
        IEnumerable<KeyValuePair<string, Guid>> inputs = changed.Select(static one => KeyValuePair.Create($"variable {one}", Guid.Empty));
        return artifact with { Plan = PlanText.Write(plan), Build = new BuildIdentity([.. artifact.Build.Modules, .. inputs]) };
    }

    private static string FolderOf(HostedPlan plan) =>
        plan.System.Services.First(service => service.Name == plan.System.Workload).Program.WorkingFolder!;

    private static HostedPlan[] ReadAgain(HostedPlan plan)
    {
        try
        {
            HostedService? tests = TestPlan.AssemblyOf(plan) is { } assembly ? TestPlan.ServiceOf(assembly) : null;
            ApplicationServices? application = plan.Http is { } suite ? new(FolderOf(plan), suite.UsesAllServices) : null;
            HostedSystem Read() =>
                SystemReader.Read(plan.System.Files, Environment.GetEnvironmentVariable, tests, application: application);
            return plan.System.Files is [] ? [] : [new HostedPlan { System = Read() }];
        }
        catch (UsageException)
        {
            // A recording also replays without its Compose files, if the environment has the values.
            return [];
        }
    }
}

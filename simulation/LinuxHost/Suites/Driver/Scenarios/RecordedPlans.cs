using System.Text.Json;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Completes the plan of a recording with what belongs to this machine: its paths and its secrets.</summary>
internal static class RecordedPlans
{
    /// <summary>Returns a <see cref="TestPlan"/> if the recording is one of tests.</summary>
    /// <exception cref="UsageException">The plan cannot be read.</exception>
    public static HostedPlan Read(string text)
    {
        var plan = (HostedPlan)PlanText.Read(text, typeof(HostedPlan));
        using var json = JsonDocument.Parse(text);
        bool hasTests = json.RootElement.TryGetProperty(nameof(TestPlan.Test), out JsonElement run) && run.ValueKind != JsonValueKind.Null;
        return hasTests ? (TestPlan)PlanText.Read(text, typeof(TestPlan)) : plan;
    }

    /// <summary>Creates the scenario that replays a plan.</summary>
    /// <exception cref="UsageException">A program does not exist, or the plan belongs to another scenario.</exception>
    public static HostedScenario ScenarioOf(
        string text, PrivateRuntime? runtime = null, Action<string>? print = null, string label = HostedScenario.ScenarioName)
    {
        HostedPlan recorded = Read(text);
        foreach (string machine in recorded.Machines)
        {
            HostedCommandText.Parse(machine);
        }

        return recorded is TestPlan tests
            ? new TestRunScenario(tests) { Runtime = runtime, Print = print, Label = label }
            : new HostedScenario(recorded) { Runtime = runtime, Print = print, Label = label };
    }

    /// <exception cref="UsageException">The plan cannot be read, or a secret is missing.</exception>
    public static RunArtifact Complete(RunArtifact artifact, string folder)
    {
        HostedPlan recorded = Read(artifact.Plan!);
        if (recorded is TestPlan { ContainerImages: null } withoutImages)
        {
            recorded = withoutImages with { ContainerImages = new Dictionary<string, string>() };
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
        if (plan is TestPlan { Http: { } suite } web && plan.WorkloadPath() is var assembly && File.Exists(assembly))
        {
            plan = web with { Http = new ProjectFiles(FolderOf(plan), assembly).WithSchema(suite, plan.System) };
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
            HostedService? tests = plan is TestPlan && plan.WorkloadPath() is { } assembly ? TestPlan.ServiceOf(assembly) : null;
            ApplicationServices? application = plan is TestPlan { Http: { } suite } ? new(FolderOf(plan), suite.UsesAllServices) : null;
            HostedSystem Read() => SystemReader.Read(
                plan.System.Files, Environment.GetEnvironmentVariable, tests, application: application,
                variableFiles: plan.System.VariableFiles);
            return plan.System.Files is [] ? [] : [new HostedPlan { System = Read() }];
        }
        catch (UsageException)
        {
            // A recording also replays without its Compose files, if the environment has the values.
            return [];
        }
    }
}

using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Database;

namespace SimGraph.Soak.Scenarios;

/// <summary>Creates and prepares the scenarios of hosted programs.</summary>
internal static class HostedScenarios
{
    /// <summary>What the progress and the summary leave of the 20 lines of a pass.</summary>
    private const int NoteLinesMax = 3;

    /// <summary>Loads a recording. One of hosted programs gets the paths of this clone, whose tests are built.</summary>
    /// <exception cref="UsageException">Its plan cannot be read, or its tests do not build.</exception>
    public static RunArtifact LoadRecording(string path, ScenarioChoice scenarios, CancellationToken cancellation)
    {
        RunArtifact artifact = scenarios.Adopt(RunArtifact.Load(path));
        if (scenarios.Has(artifact.Scenario) || !IsHosted(artifact))
        {
            return artifact;
        }

        if (!HostingPlatform.Current.CanHost)
        {
            throw new UsageException(HostingPlatform.Refusal);
        }

        ShippedScenario.CheckRecording(artifact);
        try
        {
            if (!scenarios.SkipsBuild && RecordedPlans.Read(artifact.Plan!) is TestPlan plan)
            {
                plan = RecordedBuild.Run(plan, Environment.CurrentDirectory, Console.Error.WriteLine, cancellation);
                artifact = artifact with { Plan = PlanText.Write(plan) };
            }

            return RecordedPlans.Complete(artifact, Environment.CurrentDirectory);
        }
        catch (UsageException)
        {
            // Ctrl-C in a terminal also reaches the build, which then fails.
            cancellation.ThrowIfCancellationRequested();
            throw;
        }
    }

    /// <summary>The scenario of a recorded run; null if the run did not use hosted programs.</summary>
    /// <exception cref="UsageException">The programs no longer exist, or cannot run here.</exception>
    public static IScenario? Of(RunArtifact artifact, Action<string>? print, bool skipsBuild, CancellationToken cancellation)
    {
        if (!IsHosted(artifact))
        {
            return null;
        }

        HostedScenario recorded = RecordedPlans.ScenarioOf(artifact.Plan!, print: print, label: artifact.Scenario);
        recorded.Programs.SkipsBuild = skipsBuild;
        bool isShipped = artifact.Scenario == ShippedScenario.ShippedName;
        if (isShipped && !skipsBuild)
        {
            ShippedScenario.Update(Console.Error, cancellation);
        }

        bool findsRaces = recorded.Plans[0].System.ForbidsRaces;
        return Prepare(isShipped ? ShippedSystems.Create(print, warm: null, runLimit: null, findsRaces) : recorded, cancellation);
    }

    /// <summary>Reads Compose files, and applies the options of a command to their system.</summary>
    /// <exception cref="UsageException">A file is invalid, or an option names an unknown service.</exception>
    public static HostedPlan Load(
        string[] files, HostedPlan options, TextWriter notes, bool listsAllNotes, CancellationToken cancellation,
        string[]? variableFiles = null)
    {
        HostingPlatform.Current.Require();
        HostedSystem system = SystemReader.Read(
            files, Environment.GetEnvironmentVariable, appHosts: project => AppHost.Read(project, notes.WriteLine, cancellation),
            images: new ImageFinder(Environment.GetEnvironmentVariable, notes.WriteLine, cancellation), variableFiles: variableFiles);
        string rest = $"and {system.Notes.Count - NoteLinesMax + 1} more notes, which --verbose lists";
        IEnumerable<string> listed = listsAllNotes || system.Notes.Count <= NoteLinesMax ? system.Notes
            : [.. system.Notes.Take(NoteLinesMax - 1), rest];
        foreach (string note in listed)
        {
            notes.WriteLine(note);
        }

        string[] names = [.. system.Services.Select(static service => service.Name)];
        return options.Unreliable.Except(names).FirstOrDefault() is { } unknown
            ? throw new UsageException($"--unreliable: there is no service '{unknown}'; there are: {string.Join(", ", names)}")
            : SystemSwarm.Checked(SystemPlan.Of(system, options) with { Inputs = InputChecksums.Of(system) });
    }

    /// <summary>Builds the programs, and creates the private runtime if it does not exist yet.</summary>
    /// <exception cref="UsageException">A project does not build, or the programs cannot run here.</exception>
    public static HostedScenario Prepare(HostedScenario scenario, CancellationToken cancellation)
    {
        try
        {
            scenario.Prepare(cancellation);
            return scenario;
        }
        catch (Exception exception) when (exception is PrivateRuntimeException or UsageException)
        {
            // Ctrl-C in a terminal also reaches the build, which then fails.
            cancellation.ThrowIfCancellationRequested();
            throw new UsageException(exception.Message);
        }
    }

    // A soak session appends the name of its Compose file to that of the scenario.
    private static bool IsHosted(RunArtifact artifact) =>
        artifact.Plan is not null && artifact.Scenario.Split('-')[0] is HostedScenario.ScenarioName or ShippedScenario.ShippedName;
}

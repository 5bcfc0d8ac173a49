// The scenario is named after the path of the first --compose, or after the machines of --machine, whose paths must be relative for
// --bisect. Its only method is `run`. Its failures are grouped by check, service, exit code, exception type and the innermost method of
// the user's code, across replicas and builds. So two bugs that only make the workload exit with the same code are one failure.

using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Nightly;

/// <summary>The system of a session's Compose files or machines, built once. Worker processes receive it with their requests.</summary>
/// <param name="Name">The name of its scenario.</param>
/// <param name="Plan">Its <see cref="HostedPlan"/>, as text.</param>
/// <param name="Assemblies">The built assembly of each of its programs.</param>
internal sealed partial record ComposeSystem(string Name, string Plan, IReadOnlyDictionary<string, string> Assemblies)
{
    /// <exception cref="UsageException">A project does not build.</exception>
    public static ComposeSystem Build(HostedScenario scenario, Terminal terminal)
    {
        HostedPlan plan = HostedScenarios.Prepare(scenario, terminal.Interrupted).Plans[0];
        return new ComposeSystem(NameOf(plan.System), PlanText.Write(plan), scenario.Programs.Built);
    }

    /// <param name="warm">Executes the runs; null for a scenario that only names its runs in reports.</param>
    public HostedScenario ToScenario(WarmPool? warm) => new((HostedPlan)PlanText.Read(Plan, typeof(HostedPlan)))
    {
        Label = Name,
        Programs = new ProgramFiles(static _ => { }, Assemblies),
        Warm = warm,
    };

    /// <summary>
    /// Only the first file counts, so a system keeps its history when an override file is added or removed. The path is relative, because
    /// each clone has another folder. Without files, the names of the machines count.
    /// </summary>
    private static string NameOf(HostedSystem system)
    {
        string name = system.Files is [var file, ..]
            ? Path.ChangeExtension(Path.GetRelativePath(Environment.CurrentDirectory, file), extension: null)
            : string.Join(' ', system.Services.Select(static service => service.Name));
        IEnumerable<string> words = Word.Matches(name.ToLowerInvariant()).Select(static word => word.Value);
        return string.Join('-', words.Prepend(HostedScenario.ScenarioName));
    }

    [GeneratedRegex(@"[\p{L}\p{N}]+")]
    private static partial Regex Word { get; }
}

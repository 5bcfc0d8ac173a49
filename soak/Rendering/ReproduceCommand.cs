using System.Globalization;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Rendering;

/// <summary>Builds the command that a user copies to reproduce a run.</summary>
internal static class ReproduceCommand
{
    private const string Project = "soak";

    /// <summary>The seeds also limit the search for a margin.</summary>
    private const int SeedsForInterruptions = 200;

    /// <summary>An installed tool has this file in its program folder.</summary>
    private const string ToolSettings = "DotnetToolSettings.xml";

    public static string For(IScenario scenario, string profile, ulong seed) => scenario switch
    {
        HostedScenario { Plans: [TestPlan plan] } =>
            ForTests(plan.WorkloadPath()!, OptionsOf(TestPlan.RunOf(plan)), plan.System.Files, plan.System.VariableFiles ?? [])
            + SettingsSuffix([.. RunSettings.OverridesOf(plan)]),
        HostedScenario hosted => FormattableString.Invariant($"{Invocation()} host --seed {seed} --profile {profile} {hosted.ToOptions()}"),
        _ => FormattableString.Invariant(
            $"{Invocation()} repro {seed} --scenario {scenario.Name} --profile {profile}{AssemblyOf(scenario)}"),
    };

    /// <summary>For a new campaign of a scenario that is not hosted.</summary>
    public static string ForCampaign(IScenario scenario, string profile) =>
        $"{Invocation()} run --scenario {scenario.Name} --profile {profile}{AssemblyOf(scenario)}";

    /// <summary>For a seed that gives another run in a new process. Only a campaign compares that.</summary>
    public static string ForComparison(IScenario scenario, string profile, ulong seed) =>
        FormattableString.Invariant($"{ForCampaign(scenario, profile)} --from {seed} --seeds 1");

    /// <summary>For a varied run of a soak session that has no recording.</summary>
    public static string ForVariant(IScenario scenario, string profile, ulong seed, string variant) =>
        (scenario is HostedScenario hosted
            ? $"{Invocation()} host --from {seed} --seeds 1 --profile {profile} {hosted.ToOptions()}"
            : $"{Invocation()} run --from {seed} --seeds 1 --scenario {scenario.Name} --profile {profile}{AssemblyOf(scenario)}")
        + $" --variant {QuotePath(variant)}";

    /// <summary>For a batch of a test that a soak session has explored.</summary>
    public static string ForTest(string test, ulong seed) => $"{Invocation()} repro {seed} --scenario {test}";

    public static string For(string artifactPath, IScenario scenario) => $"{For(artifactPath)}{AssemblyOf(scenario)}";

    /// <summary>For a trace that identifies its own test.</summary>
    public static string For(string tracePath) => $"{Invocation()} repro {QuotePath(tracePath)}";

    public static string Shrink(string path, IScenario scenario) => $"{Invocation()} shrink {QuotePath(path)}{AssemblyOf(scenario)}";

    /// <summary>For a run of existing tests. The order of the filters is the order of the tests.</summary>
    public static string ForTests(string project, TestRun run) => ForTests(project, OptionsOf(run), [], []);

    /// <summary>For the run that the result of <see cref="OptionsOf"/> selects.</summary>
    public static string ForTests(string project, string selection, IEnumerable<string> compose, IEnumerable<string> variableFiles)
    {
        static string Argument(string path) => Quote(Path.GetRelativePath(Environment.CurrentDirectory, path) switch
        {
            ['.', '.', ..] or ['-' or '@', ..] => Path.GetFullPath(path),
            var relative => relative,
        });

        return $"{Invocation()} test {Argument(project)} " + string.Concat(compose.Select(static file => $"--compose {Argument(file)} "))
            + string.Concat(variableFiles.Select(static file => $"--env-file {Argument(file)} ")) + selection;
    }

    /// <summary>The options of <c>simgraph test</c> that select a run. They contain no path.</summary>
    public static string OptionsOf(TestRun run)
    {
        IEnumerable<string> tests = FindingContext.Of(run).NeedsOtherTests ? [] : run.NeededTests();
        return string.Concat(tests.Select(static test => $"--filter {Quote(test)} ")) + SelectionOf(run);
    }

    // Only a recording lists faults and interruptions, so such a run gets a short campaign that includes it.
    private static string SelectionOf(TestRun run) => run switch
    {
        { Target: not null } => "--faults",
        { Faults: not [] } => $"--faults --from {Math.Max(1, run.Seed)} --seeds 1",
        { Preemptions: { } bound } => $"--preemptions {bound}",
        { NeedsRecording: true } => $"--from {Math.Max(1, run.Seed)} --seeds {SeedsForInterruptions}",
        { IsParallel: true } => $"--parallel --seed {run.Seed}",
        _ => $"--seed {run.Seed}",
    };

    /// <summary>The run settings at the end of a command for tests.</summary>
    public static string SettingsSuffix(string[] all) => all is [] ? string.Empty : $" -- {string.Join(' ', all.Select(Quote))}";

    public static string QuotePath(string path) => OperatingSystem.IsWindows() ? PowerShellSyntax.Quote(path) : Quote(path);

    public static string Quote(string word) =>
        word.All(static letter => char.IsLetterOrDigit(letter) || letter is '.' or '_' or '/' or '+' or '-')
            ? word : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static string AssemblyOf(IScenario scenario) => AssemblyOption(ScenarioAssembly.PathOf(scenario));

    /// <summary>The end of a command for a user's assembly; empty for null.</summary>
    public static string AssemblyOption(string? assembly) => assembly switch
    {
        null => string.Empty,
        { } path when OperatingSystem.IsWindows() => $" --assembly {QuotePath(path)}",
        { } path when path.Contains(' ', StringComparison.Ordinal) => $" --assembly \"{path}\"",
        { } path => $" --assembly {path}",
    };

    /// <summary>
    /// How this process was probably started: through the launcher or the project of a checkout, as an installed tool, or as an executable.
    /// </summary>
    public static string Invocation()
    {
        if (Launcher.Command is { } launcher)
        {
            return launcher;
        }

        string folder = AppContext.BaseDirectory;
        string checkout = Path.Combine(Environment.CurrentDirectory, Project);
        if (folder.StartsWith(checkout + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            && File.Exists(Path.Combine(checkout, "SimGraph.Soak.csproj")))
        {
            bool isRelease = folder.StartsWith(Path.Combine(checkout, "bin", "Release"), StringComparison.Ordinal);
            return isRelease ? Launcher.AtRoot : $"dotnet run --project {Project} --";
        }

        if (File.Exists(Path.Combine(folder, ToolSettings)))
        {
            return "simgraph";
        }

        string process = Path.GetFileNameWithoutExtension(Environment.ProcessPath ?? string.Empty);
        return process switch
        {
            "simgraph" when OperatingSystem.IsWindows() => PowerShellSyntax.Call(QuotePath(Environment.ProcessPath!)),
            "simgraph" => QuotePath(Environment.ProcessPath!),
            "dotnet" => $"dotnet {QuotePath(Path.Combine(folder, "simgraph.dll"))}",
            _ => "simgraph",
        };
    }
}

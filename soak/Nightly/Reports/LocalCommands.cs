// The state reaches other machines and later nights, but recordings, pages and the path of the simulator stay where a failure was found.
// So a report never prints a stored command as it is.

using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>Builds the commands that reproduce stored failures on this machine.</summary>
/// <param name="scenarios">The scenarios of the session.</param>
/// <param name="tests">Its test assemblies; null if it has none.</param>
/// <param name="userAssembly">The value of <c>--assembly</c>, if any.</param>
internal sealed partial class LocalCommands(IReadOnlyList<IScenario> scenarios, BuiltSuites? tests, string? userAssembly = null)
{
    /// <summary>The command for its stored run; null if its scenario is neither one of the session nor a set of tests.</summary>
    public string? Of(SoakFailure failure)
    {
        if (StoredTestRun.Of(failure) is not { } run)
        {
            bool isOfSuite = TestSuite.Find(failure.Scenario) is not null && !scenarios.Any(one => one.Name == failure.Scenario);
            return isOfSuite ? failure.ToCommand(scenarios) + ReproduceCommand.AssemblyOption(userAssembly) : failure.ToCommand(scenarios);
        }

        if (LocalRecordingIn(run.Command) is { } recording)
        {
            return ReproduceCommand.For(recording);
        }

        // Older state has only the whole command.
        string? selection = run.Selection ?? (run.IsSwept ? "--faults" : null);
        string? assembly = tests?.Assemblies.FirstOrDefault(one => StoredTestRun.ScenarioOf(one) == failure.Scenario);
        return assembly is null || selection is null ? run.Command : tests!.CommandOf(assembly, selection);
    }

    /// <summary>Replaces the commands at the end of a stored report, and removes the files that this machine lacks.</summary>
    /// <param name="report">The report of one failing run.</param>
    /// <param name="failure">Its failure.</param>
    /// <param name="latest">The result of <see cref="Of"/>.</param>
    public string Adapt(string report, SoakFailure failure, string latest)
    {
        string[] lines = report.Split('\n');
        int end = Array.FindLastIndex(lines, static line => NameOf(line) == "reproduce");
        if (end < 0)
        {
            return $"{report}\n{LineOf("reproduce", latest)}";
        }

        IScenario? scenario = scenarios.FirstOrDefault(one => one.Name == failure.Scenario);
        string command = latest;
        if (scenario is not null && LocalRecordingIn(lines[end]) is { } recording)
        {
            command = ReproduceCommand.For(recording, scenario);
        }

        List<string> adapted = [.. lines[..end], LineOf("reproduce", command)];
        if (command != latest)
        {
            bool isSame = lines.Contains(LineOf("original", latest));
            adapted.Add(LineOf(isSame ? "original" : "latest", latest));
        }
        else if (lines[end] != LineOf("reproduce", latest))
        {
            adapted.Add(LineOf("note", "the command may repeat another run with this failure than the one above"));
        }

        adapted.AddRange(lines[(end + 1)..].Where(IsValidHere));
        return string.Join('\n', adapted);
    }

    /// <summary>Returns the path in a line of a report that names a page on this machine; otherwise null.</summary>
    public static string? PageIn(string line) => NameOf(line) == "page" && File.Exists(TextOf(line)) ? TextOf(line) : null;

    private static bool IsValidHere(string line) => NameOf(line) switch
    {
        "original" => false,
        "page" or "test" => File.Exists(TextOf(line)) || TextOf(line).StartsWith("none:", StringComparison.Ordinal),
        _ => true,
    };

    private static string? LocalRecordingIn(string command) =>
        Replay.Match(command) is { Success: true } match && File.Exists(match.Groups["path"].Value) ? match.Groups["path"].Value : null;

    private static string LineOf(string name, string text) => $"  {name,-10} {text}";

    private static string NameOf(string line) => NamedLine.Match(line).Groups["name"].Value;

    private static string TextOf(string line) => NamedLine.Match(line).Groups["text"].Value;

    [GeneratedRegex("^  (?<name>[a-z]+)  +(?<text>.*)$")]
    private static partial Regex NamedLine { get; }

    [GeneratedRegex(@" repro '?(?<path>.+?\.simgraph)'?( |$)")]
    private static partial Regex Replay { get; }
}

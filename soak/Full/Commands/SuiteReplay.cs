using SimGraph.Properties.Coyote;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Tools.Coyote;

namespace SimGraph.Soak.Commands;

/// <summary>What <c>repro</c> does with a seed of a suite, or with a trace of Coyote.</summary>
internal static class SuiteReplay
{
    /// <summary>Repeats a seed of a test such as <c>stops/AuditLog</c>. Returns the exit code, or null for any other name.</summary>
    /// <remarks>A user's scenario may have the name of a suite.</remarks>
    public static async Task<int?> RepeatTestAsync(string name, string? assembly, ulong seed, Terminal terminal) =>
        SuiteChoice.Parse(name) is { } test && (assembly is null || (test.Suite == TestSuite.Coyote && test.Test is not null))
            ? await SuiteRepro.RunAsync(test, assembly, seed, terminal) : null;

    public static async Task<int> ReplayTraceAsync(
        string path, string profile, string? assembly, bool skipsBuild, Func<Repro> createRepro, Terminal terminal)
    {
        string text = Parsing.Read(path);
        return ParseTraceOfTest(path, text) is { } trace
            ? await new CoyoteRepro(terminal).RunAsync(path, trace, assembly, skipsBuild)
            : createRepro().OfCoyote(path, profile, (scenario, request) => Replay(path, text, scenario, request));
    }

    private static CoyoteTrace? ParseTraceOfTest(string path, string text)
    {
        try
        {
            return CoyoteTrace.TryParse(text, out CoyoteTrace? trace) ? trace : null;
        }
        catch (FormatException exception)
        {
            throw new UsageException($"{path}: a damaged trace: {exception.Message}");
        }
    }

    private static ScenarioOutcome Replay(string path, string trace, IScenario scenario, ScenarioRequest request)
    {
        ScenarioOutcome? outcome = null;
        CoyoteFinding finding = CoyoteExplorer.Replay(
            trace, choices => (outcome = scenario.Run(request with { Choices = choices })).Result, CoyoteStrategies.OfTrace(path));
        return outcome is not null && finding.Failed == outcome.Result.Violation is not null
            ? outcome
            : throw new UsageException(
                $"{path}: this is not a trace of scenario {scenario.Name} under profile {request.Profile} and this build: "
                    + $"{finding.Report?.Split('\n')[0]}");
    }
}

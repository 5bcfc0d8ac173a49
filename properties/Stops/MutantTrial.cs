// Each plan first runs with all remaining mutants switched on. Most plans pass, and clear all of them in one run. If a plan fails, the
// mutants that it has executed are halved until one fails alone. One mutant can hide another, which can only lower the number of finds.

using SimGraph.Properties;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>Tries the switchable mutants of <c>mutants --stops</c> on the plans of the properties. Not thread-safe.</summary>
internal sealed class MutantTrial(IEnumerable<string> mutants, Action<string, string> append)
{
    private readonly SortedSet<string> _remaining = new(mutants, StringComparer.Ordinal);
    private readonly HashSet<string> _everExecuted = [];
    private HashSet<string> _on = [];
    private HashSet<string> _executed = [];

    /// <summary>Null in an ordinary test run.</summary>
    public static MutantTrial? Current { get; } = Environment.GetEnvironmentVariable(StopTrialProtocol.Name) is { Length: > 0 } folder
        ? Install(folder) : null;

    /// <summary>For <see cref="PropertyCheck{TPlan}.Trial"/>.</summary>
    public static Func<Func<RunResult>, RunResult>? OfPlans => Current is { } trial ? trial.Try : null;

    /// <summary>The switch that the planted code asks.</summary>
    public bool IsOn(string mutant)
    {
        if (!_on.Contains(mutant))
        {
            return false;
        }

        _executed.Add(mutant);
        if (_everExecuted.Add(mutant))
        {
            append(StopTrialProtocol.Executed, mutant);
        }

        return true;
    }

    /// <summary>Reports each mutant that makes the plan fail. Returns a failure only if the plan also fails without any mutant.</summary>
    public RunResult Try(Func<RunResult> run)
    {
        var failures = new Dictionary<string, Violation>(StringComparer.Ordinal);
        RunResult result = Search([.. _remaining], run, failures);
        if (result.Violation is null)
        {
            return result;
        }

        RunResult unchanged = RunWith([], run);
        string? property = TestContext.Current.Test?.TestDisplayName.Split('"').ElementAtOrDefault(1);
        foreach ((string mutant, Violation violation) in failures.Where(_ => unchanged.Violation is null))
        {
            _remaining.Remove(mutant);
            append(StopTrialProtocol.Found, $"{mutant}\t{property}, {violation.Name}");
        }

        return unchanged;
    }

    private static MutantTrial Install(string folder)
    {
        var trial = new MutantTrial(
            File.ReadAllLines(Path.Combine(folder, StopTrialProtocol.Mutants)),
            (file, line) => File.AppendAllLines(Path.Combine(folder, file), [line]));
        AppContext.SetData(StopTrialProtocol.Name, (Predicate<string>)trial.IsOn);
        return trial;
    }

    private RunResult Search(string[] mutants, Func<RunResult> run, Dictionary<string, Violation> failures)
    {
        RunResult result = RunWith(mutants, run);
        string[] executed = [.. mutants.Where(_executed.Contains)];
        if (result.Violation is not { } violation || executed.Length == 0)
        {
            return result;
        }

        // The failure has ended the run, so the others have not had their turn.
        List<string[]> groups = [[.. mutants.Except(executed)]];
        if (executed is [string alone])
        {
            failures[alone] = violation;
        }
        else
        {
            groups.AddRange(executed.Chunk((executed.Length + 1) / 2));
        }

        foreach (string[] group in groups.Where(static group => group.Length > 0))
        {
            Search(group, run, failures);
        }

        return result;
    }

    private RunResult RunWith(string[] mutants, Func<RunResult> run)
    {
        (_on, _executed) = ([.. mutants], []);
        RunResult result = run();
        _on = [];
        return result;
    }
}

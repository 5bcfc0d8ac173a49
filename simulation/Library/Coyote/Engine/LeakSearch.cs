// A leak does not end the search, because it would hide what the later schedules find. But only a failed schedule has a trace. So a
// schedule fails if its leak is worse than all earlier ones, and the search then resumes after it. Any other failure ends the search: it
// can leave static state in any condition.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Testing;

namespace SimGraph.Coyote.Engine;

/// <summary>Collects the leaks of all schedules of a test, and says which schedules fail for theirs.</summary>
internal sealed class LeakSearch
{
    /// <summary>The failure of a schedule that <see cref="NeedsGrowth"/>.</summary>
    internal const string Unmeasured = "The function of the test has left work that may belong to the process.";

    private readonly Dictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly FindingTally _tally = new();
    private Violation? _worst;
    private Violation? _ofFailure;
    private bool _isSearching;
    private ulong _schedules;

    internal LeakSearch(IReadOnlyList<string> accepted)
    {
        Findings = new RunFindings((name, count) => _counters[name] = _counters.GetValueOrDefault(name) + count);
        Findings.Accept(accepted);
    }

    internal RunFindings Findings { get; }

    /// <summary>Null until a schedule has repeated the function of the test.</summary>
    internal Growth? Growth { get; private set; }

    internal GrowthWatch Watch { get; } = new();

    /// <summary>Whether a schedule has left work that cannot be judged without that. It then fails, and its search begins again.</summary>
    internal bool NeedsGrowth { get => field && Growth is null; private set; }

    /// <summary>The sentences with which a pass names what it has accepted or allowed.</summary>
    internal string Summary => RunFindings.Describe(_counters);

    /// <summary>The end of the message of a failed search: the other leaks, and how to accept one.</summary>
    internal string Others => _tally.WorstFirst is [_, ..] leaks
        ? FindingList.Of(leaks, _ofFailure, static name => $"{nameof(CoyoteTestOptions.Accept)} = [{name}]", areSchedules: true)
        : string.Empty;

    /// <summary>Runs all schedules, unless one has a failure that is no leak. Returns the worst failure.</summary>
    /// <param name="wanted">The number of schedules.</param>
    /// <param name="searchAfter">Runs those after a number of them, until one fails.</param>
    internal CoyoteOutcome Run(uint wanted, Func<uint, CoyoteOutcome> searchAfter)
    {
        (_isSearching, _worst) = (true, null);
        CoyoteOutcome reported = searchAfter(0);
        for (int made = reported.Schedules; _ofFailure is not null && made < wanted;)
        {
            Violation? known = _ofFailure;
            (_ofFailure, _schedules) = (null, (ulong)made);
            CoyoteOutcome next = searchAfter((uint)made);
            made += next.Schedules;
            if (next.Bug is null)
            {
                _ofFailure = known;
                break;
            }

            reported = next with { Seed = reported.Seed, Schedules = made };
        }

        _isSearching = false;
        return reported;
    }

    internal Growth AskGrowth()
    {
        NeedsGrowth = true;
        return Growth ?? Growth.Unknown;
    }

    /// <summary>Forgets what the schedules without a <see cref="Growth"/> have allowed.</summary>
    internal void EndMeasuring()
    {
        Growth = Watch.Conclude();
        _counters.Keys.Where(RunFindings.IsOfHarmless).ToList().ForEach(name => _counters.Remove(name));
    }

    /// <summary>Counts the leaks of a schedule that has reached its end.</summary>
    internal void Count(Violation[] leaks)
    {
        if (_isSearching && !NeedsGrowth)
        {
            _tally.Count(++_schedules, leaks);
        }
    }

    /// <summary>Returns the leak for which a schedule without another failure fails, or null.</summary>
    internal Violation? FailureOf(Violation[] leaks)
    {
        if (leaks.MinBy(RunFindings.RankOf) is not { } worst)
        {
            return null;
        }

        // The reduction of a failing schedule must not turn its leak into a lesser one.
        int rank = RunFindings.RankOf(worst), known = _worst is null ? int.MaxValue : RunFindings.RankOf(_worst);
        return _isSearching ? (rank < known ? _ofFailure = _worst = worst : null) : (rank <= known ? worst : null);
    }
}

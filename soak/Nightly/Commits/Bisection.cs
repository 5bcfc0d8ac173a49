using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Commits;

/// <summary>Finds the first commit with a failure, among the last 500 of the first-parent history.</summary>
internal sealed class Bisection(SoakFailure failure, ScratchClone clone, TextWriter output)
{
    private const long CleanRunsMax = 10_000;

    private string? _problem;

    // An edit can change the run of a seed, so a commit is good only if other seeds pass too. Twice the rule of three, because a search
    // decides several times.
    private long CleanRuns => Math.Min(2 * failure.CleanRunsNeeded, CleanRunsMax);

    /// <summary>Returns a sentence with the commit, or with what is known instead.</summary>
    public async Task<string> RunAsync(string revision, TimeSpan time, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(time);
        IReadOnlyList<string> commits = [];
        var search = new CommitSearch(0);
        try
        {
            commits = await ScratchClone.GitAsync(["log", "--first-parent", "-500", "--format=%h (%s)", revision, "--"], cancellation);
            search = new CommitSearch(commits.Count);
            while (search.Next() is { } next && (next == 0 || search.Bad >= 0))
            {
                bool? isBad = await IsBadAsync(commits[next].Split(' ')[0], limit.Token);
                string? verdict = isBad switch { true => "bad", false => "good", _ => _problem };
                await output.WriteLineAsync($"  {commits[next]}: {verdict}", CancellationToken.None);
                search.Add(next, isBad);
            }
        }
        catch (UsageException exception)
        {
            _problem = exception.Message;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            _problem = "the time of --bisect was up";
        }

        return Describe(search, commits);
    }

    private string Describe(CommitSearch search, IReadOnlyList<string> commits) => search switch
    {
        { Bad: < 0 } => $"Not bisected: {_problem ?? "a clean build of the last commit does not show it"}.",
        { Good: null } => $"It is already in {commits[search.Bad]}; {_problem ?? "no older commit is available"}.",
        { Good: { } good } when good > search.Bad + 1 => $"It came after {commits[good]} and is in {commits[search.Bad]}; {_problem}.",
        _ when CleanRuns < failure.CleanRunsNeeded => $"Its seed first fails in {commits[search.Bad]}. The defect may be older: "
            + $"{Quantity.Count(CleanRuns)} clean runs of the commit before are too few for so rare a failure.",
        _ => $"First bad commit: {commits[search.Bad]}.",
    };

    private async Task<bool?> IsBadAsync(string commit, CancellationToken cancellation)
    {
        if (await clone.BuildAsync(commit, patch: null, cancellation) is { } problem)
        {
            _problem = problem;
            return null;
        }

        // The seed that failed comes first, and alone: it usually decides.
        foreach (long seeds in (long[])[1, CleanRuns])
        {
            Turn turn = failure.ToTurn() with { Seeds = seeds };

            // The faults of a sweep fit only its seed. The other seeds get sweeps of their own.
            turn = seeds > 1 && turn.Variant.Method == Variant.Swept ? turn with { Variant = Variant.Plain } : turn;
            if (await clone.RepeatAsync(failure, turn, cancellation) is not { } violations)
            {
                _problem = $"the runs of {commit} ended without a result{(clone.Problem is { } why ? $" ({why})" : null)}";
                return null;
            }

            if (violations.Any(violation => violation.Class == failure.Class
                && ViolationMigration.UpgradeSignature(violation.ToSignature(), violation.Message) == failure.Name))
            {
                return true;
            }
        }

        return false;
    }
}

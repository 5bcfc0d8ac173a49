using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Database;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Workers;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Commits;

/// <summary>A defect that is planted in a clone and must be found: checks that have stopped working also report no failure.</summary>
internal sealed class Canary(PlantedDefect defect, string patch, SoakOptions options)
{
    private const long FirstSeeds = 16;
    private const long SeedsMax = 4_096;
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(10);

    /// <summary>Draws one of the defects of these scenarios; null if the session plants none.</summary>
    /// <exception cref="UsageException">The folder has no such defect.</exception>
    public static Canary? Draw(IReadOnlyList<IScenario> scenarios, SoakOptions options)
    {
        if (options.Planted is not { } folder)
        {
            return null;
        }

        PlantedDefect defect = PlantedIndex.Load(folder).Defects
            .Where(one => scenarios.Any(scenario => one.Scenarios.Contains(scenario.Name))).Shuffle().FirstOrDefault()
            ?? throw new UsageException($"--planted: {folder} has no defect for these scenarios");
        return new Canary(defect, Path.GetFullPath(Path.Combine(folder, defect.Patch + PlantedIndex.PatchEnding)), options);
    }

    public async Task<CanaryResult> RunAsync(ScratchClone clone, IsolatedRuns unchanged, CancellationToken cancellation)
    {
        string? problem;
        try
        {
            problem = await clone.BuildAsync(options.Revision, patch, cancellation);
        }
        catch (UsageException exception)
        {
            problem = exception.Message;
        }

        string subject = $"The planted defect {defect.Id} ({defect.Title})";
        if (problem is not null)
        {
            return new CanaryResult(IsFound: false, $"{subject} could not be built: {problem}.");
        }

        foreach (string scenario in defect.Scenarios)
        {
            if (await FindAsync(scenario, clone, unchanged, cancellation) is { } check)
            {
                return new CanaryResult(IsFound: true, $"{subject} was found by the check {check}.");
            }
        }

        return new CanaryResult(IsFound: false, $"{subject} was not found.");
    }

    private async Task<string?> FindAsync(string scenario, ScratchClone clone, IsolatedRuns unchanged, CancellationToken cancellation)
    {
        TimeSpan time = options.Time < TimeMax ? options.Time : TimeMax;
        using var timeout = new WorkTimeout(time, process: null, CancellationToken.None);

        // Batches of seeds, not of time: on a slow machine a defect is found later, but by the same run.
        var turn = new Turn(scenario, Profiles.Swarm, 1) { Seeds = FirstSeeds };
        while (turn.FromSeed == 1 || !timeout.Token.IsCancellationRequested)
        {
            foreach (RunSummaryViolation found in (await clone.RunAsync(turn, cancellation))?.Violations ?? [])
            {
                // A seed that also fails without the defect proves nothing.
                if (found.Class != ViolationClass.Harness
                    && await unchanged.ExploreAsync(turn with { FromSeed = found.Seed, Seeds = 1 }, cancellation) is { Violations: [] })
                {
                    return found.Name;
                }
            }

            turn = turn with { FromSeed = turn.FromSeed + (ulong)turn.Seeds!.Value, Seeds = Math.Min(turn.Seeds.Value * 4, SeedsMax) };
        }

        return null;
    }
}

using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>
/// Tries defects concurrently, and keeps their outcomes in order. Partial results are reported after an interrupt or an exception.
/// </summary>
internal sealed class MutantsRun(IReadOnlyList<PlantedDefect> defects, IDefectTester tester, int jobs, Terminal terminal)
{
    private readonly DefectOutcome?[] _outcomes = new DefectOutcome?[defects.Count];

    /// <summary>Tries all defects, reports the result, and returns the exit code.</summary>
    public async Task<int> RunAsync(Action<MutantsResult> report)
    {
        bool begun = false;
        try
        {
            await MutantsProgress.WatchAsync(terminal, async progress =>
            {
                await tester.PrepareAsync(progress.Stage, terminal.Interrupted);
                begun = true;
                await TryAllAsync(progress);
            });
        }
        catch (OperationCanceledException) when (terminal.Interrupted.IsCancellationRequested)
        {
            begun = true;
        }
        finally
        {
            if (begun)
            {
                report(Result);
            }
        }

        return Result.ExitCode;
    }

    private MutantsResult Result => new([.. _outcomes.OfType<DefectOutcome>()], Interrupted: _outcomes.Contains(null));

    private Task TryAllAsync(MutantsProgress progress)
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = jobs, CancellationToken = terminal.Interrupted };
        return Parallel.ForAsync(0, defects.Count, options, async (i, cancellation) =>
        {
            string place = $"{i + 1} of {defects.Count}, {defects[i].Patch}";
            DefectOutcome outcome = await tester.TryAsync(defects[i], stage => progress.Stage($"{place}: {stage}"), cancellation);
            lock (_outcomes)
            {
                _outcomes[i] = outcome;
                progress.Done(outcome);
            }
        });
    }
}

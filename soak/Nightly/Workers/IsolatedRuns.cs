// When the worker dies, the turn is repeated one run at a time, to find the seed.

using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>Runs scenarios in a worker process. A run that ends the process, by a stack overflow for instance, is a failure.</summary>
internal sealed class IsolatedRuns(SoakOptions options) : IAsyncDisposable
{
    private static readonly TimeSpan ShrinkTimeout = TimeSpan.FromMinutes(1);

    private WorkerProcess? _worker;

    /// <summary>Runs all seeds of a turn. One that is limited by time ends early at a run that ends the process.</summary>
    public async Task<TurnResult> ExploreAsync(Turn turn, CancellationToken cancellation)
    {
        TurnResult result = TurnResult.Empty;
        do
        {
            Turn rest = turn with { FromSeed = turn.FromSeed + (ulong)result.Runs, Seeds = turn.Seeds - result.Runs };
            try
            {
                result = result.Plus((await CallAsync(RequestOf(WorkKind.Explore, rest), cancellation)).Result!);
            }
            catch (WorkerEndedException ended)
            {
                result = result.Plus(await FindFatalRunAsync(rest, ended, cancellation));
            }
        }
        while (result.Runs < turn.Seeds);

        // A run that cannot be recorded may be in an endless loop, which only the end of its process stops.
        if (result.Violations.Any(static violation => violation.Artifact is null))
        {
            await DisposeAsync();
        }

        return result;
    }

    /// <summary>Repeats a failure in a new process, as its user will. State of earlier runs could otherwise cause or hide it.</summary>
    public async Task<Diagnosis> ExplainAsync(SoakFailure failure, CancellationToken cancellation)
    {
        // One run cannot show nondeterminism, and one that was too long would take that time again.
        if (failure is { Class: ViolationClass.Nondeterminism } or { Class: ViolationClass.Harness, Artifact: null })
        {
            return new Diagnosis(string.Empty);
        }

        TimeSpan time = options.Time < ShrinkTimeout ? options.Time : ShrinkTimeout;
        WorkerRequest request = RequestOf(WorkKind.Explain, failure.ToTurn() with { Time = time }) with
        {
            Violation = new Violation(failure.Class, failure.Name, failure.Message, failure.Size?.Steps ?? 0, TimeSpan.Zero),
        };
        bool loops = failure.Name == StepWatchdog.ViolationName;
        await using var worker = new WorkerProcess(options, loops ? LoopSampler.Settings : RuntimeSettings.OfCampaign(time));
        try
        {
            return (await worker.CallAsync(request, cancellation)).Diagnosis!;
        }
        catch (WorkerEndedException ended)
        {
            return new Diagnosis(failure.Name == CheckOf(ended) ? string.Empty : $"It could not be explained: {ended.Message}");
        }
    }

    /// <summary>Ends the process. The next call starts a new one.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_worker is not null)
        {
            await _worker.DisposeAsync();
            _worker = null;
        }
    }

    private async Task<TurnResult> FindFatalRunAsync(Turn turn, WorkerEndedException first, CancellationToken cancellation)
    {
        try
        {
            Turn longer = turn with { Time = turn.Time * options.Jobs * 2 };
            WorkerReply reply = await CallAsync(RequestOf(WorkKind.ExploreOneByOne, longer), cancellation);
            return reply.Result!.Plus(FailureOf(first, turn.FromSeed, "\nNo single run from this seed on does that again."));
        }
        catch (WorkerEndedException ended) when (ended.Seed is { } seed)
        {
            // The results of the earlier seeds are lost with the process.
            TurnResult before = seed == turn.FromSeed ? TurnResult.Empty
                : await ExploreAsync(turn with { Seeds = (long)(seed - turn.FromSeed), Time = null }, cancellation);
            return before.Plus(FailureOf(ended, seed, string.Empty) with { Runs = 1 });
        }
    }

    private static string CheckOf(WorkerEndedException ended) => ended.IsOutOfMemory ? "process.out-of-memory" : "process.crashed";

    private static TurnResult FailureOf(WorkerEndedException ended, ulong seed, string remark) => TurnResult.Empty with
    {
        Violations =
        [
            new RunSummaryViolation
            {
                Class = ViolationClass.Unhandled,
                Name = CheckOf(ended),
                Message = ended.Message + remark,
                Seed = seed,
                Runs = 1,
            },
        ],
    };

    private WorkerRequest RequestOf(WorkKind kind, Turn turn) =>
        new(kind, turn, options.Jobs, options.RunTimeout, options.Folder, options.Compose);

    private async Task<WorkerReply> CallAsync(WorkerRequest request, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        _worker ??= new WorkerProcess(options, RuntimeSettings.OfCampaign(options.Time));
        try
        {
            return await _worker.CallAsync(request, cancellation);
        }
        catch (Exception exception) when (exception is WorkerEndedException or OperationCanceledException)
        {
            await DisposeAsync();
            throw;
        }
    }
}

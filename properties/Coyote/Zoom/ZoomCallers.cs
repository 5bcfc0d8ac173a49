// Replays recorded calls. Each caller of the simulation run becomes a task that makes its calls in order and, before each call, waits for
// those of its earlier calls that had completed by then. Calls of different callers are not ordered. But with no constraint at all, a stop
// recorded after a hundred calls would nearly always land in the middle of them. So a call waits until the other callers have begun all but
// the last few calls that preceded it. Coyote chooses how many are exempt, which may be all of them.

using Microsoft.Coyote.Random;
using SimGraph.Simulation.Suites.Zoom;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>The callers of one schedule. Create it inside the scenario.</summary>
internal sealed class ZoomCallers
{
    private static readonly int[] Reaches = [1, 3, 8, int.MaxValue];
    private readonly IReadOnlyList<ZoomCall> _calls;
    private readonly TaskCompletionSource[] _begun;
    private readonly int _reach;

    internal ZoomCallers(IReadOnlyList<ZoomCall> calls)
    {
        _calls = calls;
        _begun = [.. calls.Select(static _ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously))];
        _reach = Reaches[Generator.Create().NextInteger(Reaches.Length)];
    }

    /// <summary>Makes the calls and completes when all of them have completed.</summary>
    /// <param name="make">
    /// Makes one call. Its synchronous part is the work that the component does on the caller's stack. The task completes with the call and
    /// never fails.
    /// </param>
    internal async Task RunAsync(Func<ZoomCall, CancellationToken, Task> make)
    {
        string[] callers = [.. _calls.Select(static call => call.Caller).Distinct()];
        Task[] running = [.. callers.Select(caller => Task.Run(() => MakeAllAsync(caller, make)))];
        await Task.WhenAll(running);
    }

    private async Task MakeAllAsync(string caller, Func<ZoomCall, CancellationToken, Task> make)
    {
        var unanswered = new List<(ZoomCall Call, Task Answer)>();
        for (int place = 0; place < _calls.Count; place++)
        {
            ZoomCall call = _calls[place];
            if (call.Caller != caller)
            {
                continue;
            }

            foreach ((ZoomCall _, Task answer) in unanswered.Where(earlier => earlier.Call.Ended <= call.Number))
            {
                await answer;
            }

            unanswered.RemoveAll(earlier => earlier.Call.Ended <= call.Number);
            await OthersAsync(caller, place);
            unanswered.Add((call, Make(call, make)));
            _begun[place].SetResult();
        }

        foreach ((ZoomCall _, Task answer) in unanswered)
        {
            await answer;
        }
    }

    private static Task Make(ZoomCall call, Func<ZoomCall, CancellationToken, Task> make)
    {
        if (call.Outcome != ZoomOutcome.Cancelled)
        {
            return make(call, CancellationToken.None);
        }

        var source = new CancellationTokenSource();
        Task cancelled = Task.Run(source.Cancel);
        Task answer = make(call, source.Token);
        return Task.Run(async () =>
        {
            await answer;
            await cancelled;
        });
    }

    // A caller's calls begin in order, so it is enough to wait for the last call of each caller.
    private async Task OthersAsync(string caller, int place)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal) { caller };
        for (int earlier = place - _reach; earlier >= 0; earlier--)
        {
            if (seen.Add(_calls[earlier].Caller))
            {
                await _begun[earlier].Task;
            }
        }
    }
}

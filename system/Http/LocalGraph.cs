using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>The state of this node or read replica, which may be older than that of the cluster.</summary>
internal sealed class LocalGraph(Func<ulong> appliedIndex, Func<GraphStore?> graph, TimeProvider clock)
{
    public const string AtLeast = "at-least";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    /// <summary>Waits until it is as new as a request demands.</summary>
    public async Task<GraphStore> WaitAsync(HttpCall call, CancellationToken cancellation)
    {
        ulong index = (ulong)call.Number(AtLeast, 0, 0, long.MaxValue);
        while (appliedIndex() < index)
        {
            await clock.DelayAsync(PollInterval, cancellation);
        }

        return graph() ?? throw new HttpProblemException(503, "not-running", "this node does not run yet, or no more");
    }
}

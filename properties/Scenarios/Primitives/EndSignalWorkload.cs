using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Primitives;

/// <summary>Several tasks wait for an end signal with a timeout.</summary>
internal sealed class EndSignalWorkload(World world, Machine machine, IPlatform platform)
    : PrimitiveWorkload(world, machine, platform, "end-signal")
{
    public override async Task RunAsync()
    {
        var end = new EndSignal();
        TimeSpan happenedAt = TimeSpan.MaxValue;
        await UseAsync(2 + Draw(4), async user =>
        {
            await PauseAsync();
            if (user == 0)
            {
                await PauseAsync(millisecondsMax: 12);
                happenedAt = Now;
                end.Set();
                return;
            }

            TimeSpan from = Now;
            TimeSpan timeout = DrawLimit();
            bool happened = await end.WaitAsync(Platform.Clock, timeout);
            bool inTime = happenedAt < from + timeout;
            Check(
                happened == inTime,
                $"WaitAsync returned {happened}, but the end {(inTime ? "happened" : "did not happen")} before the timeout");
            TimeSpan expected = !inTime ? from + timeout : happenedAt > from ? happenedAt : from;
            Check(Now == expected, $"WaitAsync is {(Now - expected).TotalMilliseconds} ms late");
        });
        Check(await end.WaitAsync(Platform.Clock, DrawLimit()), "a signal that was set must stay set");
    }
}

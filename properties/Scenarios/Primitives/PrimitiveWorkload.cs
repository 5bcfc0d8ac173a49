// Virtual time advances only when no task can run. So a call completes at the same instant at which its outcome is decided, and the models
// check that.
//
// Users act on integer milliseconds, and timeouts expire between them. Nothing else happens at the instant of a timeout, so the order of
// events is never ambiguous.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Primitives;

/// <summary>Exercises one primitive for a while and compares it with a model.</summary>
internal abstract class PrimitiveWorkload(World world, Machine machine, IPlatform platform, string name)
{
    /// <summary>In virtual time: a task that is still waiting by then waits forever.</summary>
    private static readonly TimeSpan StuckTimeout = TimeSpan.FromMinutes(5);
    private readonly ChoiceSite _site = world.Site($"primitives.{name}");

    protected IPlatform Platform { get; } = platform;

    protected TimeSpan Now => world.Now;

    /// <summary>Runs one round with a new instance of the primitive.</summary>
    public abstract Task RunAsync();

    protected int Draw(int bound) => (int)world.Choose(_site, machine, (uint)bound);

    protected bool Percent(int share) => Draw(100) < share;

    protected void Reached(string probe) => Platform.Probes.Reachable(probe);

    /// <summary>Reports a violation if the model's prediction does not hold.</summary>
    protected void Check(bool holds, string what)
    {
        if (!holds)
        {
            world.Fail(ViolationClass.Safety, $"primitives.{name}", $"{what}, at {Now.TotalMilliseconds} ms");
        }
    }

    /// <summary>Draws a timeout that ends on a half millisecond.</summary>
    protected TimeSpan DrawLimit() => TimeSpan.FromMilliseconds(Draw(12) + 0.5);

    /// <summary>Yields or sleeps for a few milliseconds, and resumes on an integer millisecond.</summary>
    protected async Task PauseAsync(int millisecondsMax = 6)
    {
        int milliseconds = Draw(millisecondsMax);
        if (milliseconds == 0)
        {
            await Task.Yield();
            await AlignAsync();
            return;
        }

        await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(milliseconds), CancellationToken.None);
        await AlignAsync();
    }

    /// <summary>Runs users concurrently until all have ended.</summary>
    protected async Task UseAsync(int users, Func<int, Task> use)
    {
        var scope = new TaskScope(Platform.Tasks, name);
        var ended = new EndSignal();
        int alive = users;
        for (int user = 0; user < users; user++)
        {
            int number = user;
            scope.Run($"user-{number}", async _ =>
            {
                await use(number);
                if (--alive == 0)
                {
                    ended.Set();
                }
            });
        }

        if (!await ended.WaitAsync(Platform.Clock, StuckTimeout))
        {
            world.Fail(
                ViolationClass.Liveness, $"primitives.{name}.stuck",
                $"{string.Join(", ", scope.SnapshotAlive())} still waiting after {StuckTimeout.TotalMinutes} minutes");
        }

        await scope.StopAsync();
    }

    /// <summary>Awaits a call and compares its outcome with the model's, which is known by then.</summary>
    protected async Task JudgeAsync(
        string call, PredictedEnd expected, Func<CancellationToken, Task<bool>> begin, CancellationToken cancellationToken)
    {
        CallEnd end;
        try
        {
            end = await begin(cancellationToken) ? CallEnd.Done : CallEnd.Refused;
        }
        catch (OperationCanceledException exception)
        {
            end = CallEnd.Cancelled;
            Check(exception.CancellationToken == cancellationToken, $"{call} reports a cancellation of the wrong token");
        }

        Check(expected.End == end, $"{call} is {end} instead of {expected.End?.ToString() ?? "pending"}");
        Check(expected.At == Now, $"{call} is {end} {(Now - expected.At).TotalMilliseconds} ms late");
    }

    private async Task AlignAsync()
    {
        long beyond = Now.Ticks % TimeSpan.TicksPerMillisecond;
        if (beyond > 0)
        {
            await Platform.Clock.DelayAsync(new TimeSpan(TimeSpan.TicksPerMillisecond - beyond), CancellationToken.None);
        }
    }
}

using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Zoom.Inbox;
using SimGraph.Coyote.Tests.Zoom.Log;
using SimGraph.Simulation.Suites.Zoom;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>The calls that a component received between one opening and the next.</summary>
internal sealed record ZoomLife(ZoomFile File, ZoomCall Open, IReadOnlyList<ZoomCall> Calls)
{
    // A call usually takes twenty steps; a call to a log with a short queue may take several hundred.
    private const uint StepsPerCall = 1_000;
    private const uint StepsMin = 40_000;

    internal string Name =>
        $"zoom {File.Head.Scenario} {File.Head.Profile} {File.Head.Seed} {File.Head.Machine} {File.Head.Component} life {Open.Life}";

    internal CoyoteLimits Limits
    {
        get
        {
            uint steps = StepsMin + (StepsPerCall * (uint)Calls.Count);
            return new CoyoteLimits { UnfairSteps = steps / 10, Steps = steps, PromiseSteps = steps / 2 };
        }
    }

    /// <summary>The scenario that replays the calls; it runs once per schedule.</summary>
    /// <exception cref="FormatException">A call is not supported by the component.</exception>
    internal Func<Task> Scenario => File.Head.Component switch
    {
        "wal" => new LogZoom(this, RealLog.OpenAsync).RunAsync,
        _ => new InboxZoom(this, static capacity => new RealInbox(capacity)).RunAsync,
    };

    /// <summary>Splits a file at each opening of the component.</summary>
    internal static IEnumerable<ZoomLife> Of(ZoomFile file) =>
        file.Calls.GroupBy(static call => call.Life).Select(life => new ZoomLife(file, life.First(), [.. life.Skip(1)]));
}

// A client that gives up ends the connection, and so releases the server from its answer. That must not hide a request that hangs. A
// server without a cluster still answers at its own deadline, so only a fault of its own process is a reason to be silent for longer.
// A stream has no deadline, and may have to read much before it can send anything. So the time of the server's reads is no silence.

using SimGraph.Http;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Measures how long the client of one request waits for the next part of the response.</summary>
internal sealed class ServerSilence(Machine server, HttpOptions options, string method, string target)
{
    /// <summary>A read may wait for its barrier after most of its limit has passed, and the server's clock may be slow.</summary>
    private const double LimitFactor = 1.25;

    /// <summary>Calls of the disk cannot be cancelled, and a change is audited before it is answered.</summary>
    private const int CallsAfterLimit = 16;

    private readonly Incarnation _process = server.Process!;
    private TimeSpan? _since = server.World.Now;
    private TimeSpan _limit = options.RequestLimit;
    private TimeSpan _readBefore = server.Process!.TimeInReads;

    /// <summary>The server has sent a part. An endless stream may now be idle until its next heartbeat, and then pass a barrier.</summary>
    public void Begin() => (_since, _limit, _readBefore) =
        (server.World.Now, new[] { options.RequestLimit, options.BeatInterval + (options.RequestLimit / 6) }.Max(), _process.TimeInReads);

    /// <summary>The server sends a part, or either side ends the connection.</summary>
    public void End()
    {
        World world = server.World;
        TimeSpan? silence = world.Now - _since;
        TimeSpan allowed = (_limit * LimitFactor) + (world.ToleratedDelay * CallsAfterLimit) + (_process.TimeInReads - _readBefore);
        _since = null;
        if (silence > allowed && Health.IsUndisturbed(_process, world.Now - allowed, Disturbance.OfBackground)
            && !Exemptions.ImportWithoutDeadline.AppliesIf(HttpRequest.RouteOf(target) == "import", world))
        {
            world.Fail(
                ViolationClass.Liveness, "liveness.request-hangs",
                FormattableString.Invariant($"{server.Name} is silent on {method} {target} for {silence.Value.TotalSeconds:0.###} s, ")
                    + FormattableString.Invariant($"although its limit is {_limit.TotalSeconds:0.###} s, and no fault has held it up"),
                "every accepted request is answered, or its connection ends.");
        }
    }
}

// The server of an image that ends before it has passed its check fails the run, also with the exit code 0.
//
// A health check runs as soon as the program listens, and then once per interval.

using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>One wait for a replica to become healthy. Health checks run only during such a wait.</summary>
/// <param name="replica">The replica, whose program may restart during the wait.</param>
/// <param name="clock">A clock that no fault affects.</param>
/// <param name="phase">Returns the current phase of the run.</param>
internal sealed class HealthWatch(Replica replica, TimeProvider clock, Func<RunPhase> phase)
{
    public const string Unhealthy = "hosted.unhealthy";

    /// <summary>A program that has no health check and does not listen is healthy after it has run for this time.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan DefaultStartTime = TimeSpan.FromMinutes(1);

    // Longer than a connect takes to time out, which a service may be waiting for when the faults end.
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PollMin = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan PollMax = TimeSpan.FromSeconds(1);

    private readonly ImagePorts _ports = new(replica);
    private HealthProbe? _probe;
    private string? _lastFailure;
    private int _attempts;

    /// <summary>Whether a .NET program may end with the exit code 0 instead of passing its health check.</summary>
    public bool MayBeJob { get; init; }

    // PostgreSQL and Redis listen while they still recover. A first boot shows that the image runs its server, and not a client.
    private HealthCheck? KnownCheck => replica.Service.FirstBoot is null ? null : Preset.OfOfficial(replica.Program.Root?.Name)?.Health;

    private World World => replica.Machine.World;

    public async Task WaitAsync(TimeSpan? timeout, CancellationToken cancellationToken)
    {
        HealthCheck? check = replica.Service.Health ?? KnownCheck;
        TimeSpan allowed = check is null ? DefaultStartTime : check.StartPeriod + (check.Retries * check.Interval);
        allowed += _ports.WaitMax;
        TimeSpan began = World.Now;
        TimeSpan deadline = began + (timeout ?? (phase() <= RunPhase.Start ? allowed : allowed + RecoveryTime));
        while (FindProblem(check) is { } problem)
        {
            // Faults may keep a correct service unhealthy, so its time counts from their end.
            if (timeout is null && phase() == RunPhase.Workload && World.Now - began < HangWatch.HangTime)
            {
                deadline = World.Now + allowed + RecoveryTime;
            }

            // The last check may still succeed within its own timeout.
            if (World.Now > (_probe is { HasEnded: false } && timeout is null ? deadline + check!.Timeout : deadline))
            {
                Fail(string.Create(
                    CultureInfo.InvariantCulture, $"is not healthy after {(World.Now - began).TotalSeconds:0} virtual seconds: {problem}"));
            }

            await clock.DelayAsync(
                TimeSpan.FromTicks(Math.Clamp((World.Now - began).Ticks / 4, PollMin.Ticks, PollMax.Ticks)), cancellationToken);
        }

        bool mustPass = check is not null && (replica.Process is NativeProgram || !MayBeJob);
        if (mustPass && replica is { HasBeenHealthy: false, HasCompleted: true } && phase() == RunPhase.Start)
        {
            Fail($"has ended with exit code 0 before its health check {check!.Address} passed");
        }
    }

    private void Fail(string problem)
    {
        if (replica.Server is { } server)
        {
            server.Fail(ViolationClass.Liveness, problem);
        }
        else
        {
            replica.Machine.Fail(ViolationClass.Liveness, Unhealthy, $"{replica.Machine.Name} {problem}");
        }
    }

    private string? FindProblem(HealthCheck? check)
    {
        if (replica.HasEnded || replica.HasCompleted || phase() == RunPhase.Stop)
        {
            return null;
        }

        if (replica.Process is not { IsAlive: true } process)
        {
            _probe = null;
            return replica.Exit is { } exit ? $"its program has ended with exit code {exit.Code}" : "its program is not running";
        }

        if (_ports.FindProblem(process) is { } closed)
        {
            return closed;
        }

        return replica.Machine.IsPaused ? "it is paused"
            : check is not null ? Probe(check, process)
            : process.HasListened || World.Now - replica.StartedAt >= SettleTime ? null : "its program has only just started";
    }

    // A server often listens just before it is ready, and idle servers make a long interval expensive. So does each start of a command.
    private TimeSpan IntervalOf(HealthCheck check)
    {
        if (check.Command is not null)
        {
            return TimeSpan.FromSeconds(Math.Min(check.Interval.TotalSeconds, Math.ScaleB(FirstRetry.TotalSeconds, _attempts - 1)));
        }

        return replica.Server is null ? check.Interval : TimeSpan.Zero;
    }

    private string? Probe(HealthCheck check, MachineProgram process)
    {
        if (!process.HasListened && check.Command is null)
        {
            return $"it does not listen on any port, so {check.Address} fails";
        }

        if (_probe is { HasEnded: true } ended && ended.Process == process)
        {
            _lastFailure = ended.Failure;
            if (_lastFailure is null)
            {
                return null;
            }
        }

        if (_probe?.Process != process || (_probe.HasEnded && World.Now - _probe.EndedAt >= IntervalOf(check)))
        {
            _probe = new HealthProbe(replica, check, _attempts++);
        }

        return $"{check.Address} {_lastFailure ?? "does not answer"}";
    }
}

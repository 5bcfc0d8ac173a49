// Virtual time alone does not show a hang: a program may sleep for days, and other machines may stay busy for ever. The workload hangs when
// its own code does not run, and no timer of it will make it run. The watch schedules no events, so it does not change the run.
//
// If other programs were in a Task.Delay when the workload began to wait, its 30 minutes begin when those delays have ended, but after two
// days at the latest. Recurring machine faults are suspended during such a wait.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Native;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Detects that the workload makes no progress.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="processes">The processes of the run.</param>
/// <param name="natives">The native programs of the run.</param>
/// <param name="workload">The names of its machines. It hangs if all its running programs do.</param>
internal sealed class HangWatch(World world, IReadOnlyList<HostedProcess> processes, NativeMachines natives, IReadOnlyList<string> workload)
{
    /// <summary>Longer than TCP takes to give up a connection.</summary>
    public static readonly TimeSpan HangTime = TimeSpan.FromMinutes(30);

    private const string KestrelHeartbeat = "Kestrel Timer";
    private static readonly TimeSpan StallTime = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan DelayMax = TimeSpan.FromDays(2);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(5);

    private TimeSpan _nextSample;
    private (long Resumptions, TimeSpan LatestWait) _seen;

    // Each is the time of the first sample that found its condition, and null while the condition does not hold. Samples can be days apart.
    private TimeSpan? _quietSince;
    private TimeSpan? _hopelessSince;

    // The delays that other programs were in when the workload stalled. The end of one may bring the answer.
    private Task[]? _delays;

    /// <summary>Whether the workload has been waiting without a timeout for some seconds.</summary>
    public bool IsStalled => _delays is not null;

    public bool IsHung => world.Now - _hopelessSince >= HangTime;

    /// <summary>The name of a machine whose program hangs.</summary>
    public string Subject => (Running().FirstOrDefault()?.Machine ?? RunningNatives().FirstOrDefault()?.Machine)?.Name ?? workload[^1];

    /// <summary>Called between steps.</summary>
    public void Sample()
    {
        if (world.Now < _nextSample)
        {
            return;
        }

        _nextSample = world.Now + SampleInterval;
        if (!IsQuiet())
        {
            (_quietSince, _hopelessSince, _delays) = (null, null, null);
        }
        else if (world.Now - (_quietSince ??= world.Now) >= StallTime)
        {
            List<Task> pending = [.. processes.Where(static process => process.IsAlive)
                .SelectMany(static process => CoreLibrary.TimersOf(process.Processor)).Select(static timer => timer.State).OfType<Task>()];
            _delays ??= [.. pending];
            _hopelessSince = world.Now - _quietSince < DelayMax && _delays.Any(pending.Contains) ? null : _hopelessSince ?? world.Now;
        }
    }

    private bool IsQuiet()
    {
        HostedProcess[] running = [.. Running()];
        NativeProgram[] native = [.. RunningNatives()];
        if (running.Length + native.Length == 0)
        {
            return false;
        }

        HostedThread[] threads =
            [.. running.SelectMany(static process => process.Waiting).Where(static thread => thread.Name != KestrelHeartbeat)];
        (long, TimeSpan) before = _seen;
        _seen = (
            running.Sum(static process => process.Activity.Resumptions) + native.Sum(static program => program.Steps),
            threads.Select(static thread => thread.WaitingSince).DefaultIfEmpty().Max());
        return _seen == before && !threads.Any(static thread => thread.HasTimeout)
            && native.All(static program => program.ArmedTimers == 0 && !program.Machine.IsPaused)
            && running.All(static process => !process.Machine.IsPaused
                && CoreLibrary.TimersOf(process.Processor).All(static timer => PooledConnections.IsMaintenance(timer.Callback)));
    }

    private IEnumerable<NativeProgram> RunningNatives() => natives.Running.Where(program => workload.Contains(program.Machine.Name));

    private IEnumerable<HostedProcess> Running() => processes.Where(process => process.IsAlive && workload.Contains(process.Machine.Name));
}

using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Native.Snapshots;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>
/// Keeps the snapshot of the latest set-up, and executes runs that begin in the same way in its copies. The run that takes a snapshot
/// continues in this process, which therefore keeps the code that it compiles.
/// </summary>
internal sealed class RunSnapshots(ParentChannel parent) : IDisposable
{
    private const int RunsPerRequest = 3;

    // The compiler's thread may have a backlog.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PatienceOnDemand = TimeSpan.FromMinutes(1);

    private ForkHandler? _handler;
    private Snapshot? _snapshot;
    private BranchPoint _point;
    private string? _beginning;
    private TimeSpan _cost;
    private (ContainerRequest Request, string Answer)[] _containers = [];
    private TimeSpan _start;
    private ulong _seedOfCopy;
    private int _targets;
    private bool _isOfThisRun;

    private static TimeSpan CpuTime => RealKernel.CpuTimeOf(0)!.Value;

    /// <summary>Returns false if the caller must execute the run.</summary>
    public bool TryAnswer(HostedRequest request)
    {
        _start = request.SnapshotAfter is null ? default : CpuTime;

        // The parent notes the servers of each run, and may now answer differently.
        if (_snapshot is null || !request.AllowsCopy || request.Beginning(_point) != _beginning
            || !Array.TrueForAll(_containers, known => parent.AskFor(known.Request) == known.Answer))
        {
            return false;
        }

        try
        {
            RunWatchdog.Restart(Timeout.InfiniteTimeSpan);
            if (_snapshot.Ask(RecordCodec.Encode(request)) is { } messages)
            {
                ParentChannel.SendCopy(failure: string.Empty, messages);
                return true;
            }
        }
        catch (TracingException exception)
        {
            ParentChannel.SendCopy(exception.Message, messages: string.Empty);
        }

        Dispose();
        return false;
    }

    /// <summary>Returns null. With a snapshot, it returns again in each copy, with the run of that copy.</summary>
    public TestRun? Take(HostedRequest request, BranchPoint point, IEnumerable<NativeProgram> programs)
    {
        bool isDemanded = request.SnapshotAfter == TimeSpan.Zero;
        if (!IsWorthTaking(point, request.SnapshotAfter!.Value) || parent.Transcript is not { IsComplete: true } transcript)
        {
            return null;
        }

        (_point, _cost) = (point, CpuTime - _start);
        Dispose();
        (_beginning, _containers, _isOfThisRun) = (request.Beginning(point), [.. transcript.Containers], true);
        if (Fork(programs, isDemanded ? PatienceOnDemand : Patience) is not { } encoded)
        {
            _start = CpuTime - _cost;
            return null;
        }

        HostedRequest own = RecordCodec.Decode<HostedRequest>(encoded);
        (transcript.IsOfCopy, _seedOfCopy) = (true, own.Seed);
        RunWatchdog.Restart(own.Plan.RunTimeout);
        return own.Plan.Test;
    }

    /// <summary>In a copy, this sends the result and does not return.</summary>
    public void EndRun(RunResult result)
    {
        if (_snapshot is { IsCopy: true })
        {
            parent.SendResult(result with { Seed = _seedOfCopy }, isLast: false);
            _snapshot.Answer(parent.Transcript!.Text);
        }

        // Each copy would be abandoned.
        if (_isOfThisRun && (!parent.Transcript!.IsComplete || parent.Transcript.Containers.Count > _containers.Length))
        {
            Dispose();
        }

        _isOfThisRun = false;
    }

    public void Dispose()
    {
        _snapshot?.Dispose();
        _snapshot = null;
    }

    private bool IsWorthTaking(BranchPoint point, TimeSpan costMin)
    {
        int earlierRuns = point == BranchPoint.Target ? _targets++ : _targets;
        bool wouldReplace = _isOfThisRun && _snapshot is not null;
        if (costMin == TimeSpan.Zero)
        {
            // On demand, both points get their turn, whatever the speed of the machine.
            return !wouldReplace || earlierRuns % 2 == 1;
        }

        // Each copy of the first run would compile the code of trials again.
        if (earlierRuns == 0)
        {
            return false;
        }

        // The snapshot of the fixtures serves all requests of their class, but each copy repeats the beginning of its test.
        TimeSpan cost = CpuTime - _start;
        return wouldReplace ? (cost - _cost) * RunsPerRequest > _cost : cost >= costMin;
    }

    private string? Fork(IEnumerable<NativeProgram> programs, TimeSpan patience)
    {
        try
        {
            _snapshot = new Snapshot();
            return _snapshot.Take(_handler ??= new ForkHandler(), programs, patience);
        }
        catch (Exception exception) when (exception is TracingException or IOException or UnauthorizedAccessException)
        {
            if (_snapshot is { IsCopy: true })
            {
                RunTranscript.AbandonCopy();
            }

            Dispose();
            return null;
        }
    }
}

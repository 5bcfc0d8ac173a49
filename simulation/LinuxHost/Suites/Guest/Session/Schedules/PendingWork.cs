using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Session.Schedules;

// A test that asserts too early fails without any interruption. The work may have ended by the time that the framework reports the failure,
// so it is noted whenever an exception is created.
/// <summary>Finds the work that the tested code had started, and that had not ended when the test failed.</summary>
internal sealed class PendingWork(ThreadTimeline timeline)
{
    private const int ShownMax = 2;

    private readonly List<Work> _open = [];
    private readonly Dictionary<string, Work[]> _atExceptions = new(StringComparer.Ordinal);
    private Work[] _atAssertion = [];

    /// <param name="child">The new thread or work item.</param>
    /// <param name="start">The event of its parent.</param>
    public void OnFork(Strand child, ThreadEvent start) =>
        _open.Add(new(child, start, $"the work that {start.Place} starts ({start.Target}) had not begun"));

    public void OnBlock(Strand strand, ThreadEvent wait) =>
        _open.Add(new(strand, wait, $"{wait.Thread} was still waiting at {wait.Place}"));

    /// <summary>A timer that cancels a token is a limit, and no work.</summary>
    public void OnTimer(object timer, ThreadEvent set)
    {
        if (CoreLibrary.StateOfTimer(timer) is not CancellationTokenSource)
        {
            _open.Add(new(null, set, $"the delay or timer that {set.Place} starts had not ended") { Timer = timer });
        }
    }

    public void OnContinue(Strand strand) => _open.RemoveAll(work => work.Strand == strand);

    public void OnException(Strand strand, Exception exception) => Caller.Unsimulated(() =>
    {
        _open.RemoveAll(static work => work.Timer is { } timer && Members.Read(timer, "_dueTime") is uint.MaxValue);
        Work[] pending = _atExceptions[exception.GetType().FullName!] = [.. _open.Where(work => work.Strand != strand)];
        return _atAssertion = TestFrameworks.Contains(exception.GetType().Assembly.GetName().Name!) ? pending : _atAssertion;
    });

    /// <summary>Names the latest work that had not begun, or else the latest that was waiting.</summary>
    /// <param name="exceptionType">See <see cref="TestRunResult.ExceptionType"/>.</param>
    public List<string> Explain(string? exceptionType)
    {
        Work[] pending = _atExceptions.GetValueOrDefault(exceptionType ?? string.Empty, _atAssertion);
        Work[] ready = Array.FindAll(pending, static work => work.Event.Kind == ThreadEventKind.Start);
        Work[] shown = [.. Enumerable.Reverse(ready is [] ? pending : ready).DistinctBy(static work => work.Event.Place).Take(ShownMax)];
        if (shown is not [])
        {
            timeline.Emphasize([.. shown.Select(static work => work.Event)]);
            timeline.OmitValues();
        }

        return [.. shown.Select(static work => $"when the test failed, {work.Text}")];
    }

    /// <summary>It is pending until its thread or work item continues, or until its timer ends.</summary>
    private sealed record Work(Strand? Strand, ThreadEvent Event, string Text)
    {
        public object? Timer { get; init; }
    }
}

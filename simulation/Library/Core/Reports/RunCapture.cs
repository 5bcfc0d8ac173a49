// Reports are computed from events after the run. A campaign records no events. Only the run that is repeated for the report keeps the
// stacks and the bytes that were sent. Neither enters the hash that identifies a run. Decoding messages inside the run would need no copy
// of the bytes, but a decoder that throws or allocates could change the run.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports;

/// <summary>Collects the events of one run of a scenario. Of a run that exceeds the limits, it keeps none.</summary>
internal sealed class RunCapture(IScenario scenario, string title)
{
    private const int EventsMax = 2_000_000;
    private const long PayloadBytesMax = 256L << 20;

    private List<TraceRecord>? _events = [];
    private long _payloadBytes;

    public bool IsTooLong => _events is null;

    public static string TitleOf(IScenario scenario, string profile, ulong seed) =>
        FormattableString.Invariant($"{scenario.Name}, profile {profile}, seed {seed}");

    /// <summary>Returns a request that also sends its events here.</summary>
    public ScenarioRequest Attach(ScenarioRequest request) => request with { TraceListener = request.TraceListener + Add };

    public RecordedRun ToRun(Violation? violation, RunCommands commands, RunResult? result = null) => new(title, UpTo(violation), violation)
    {
        Need = IsWithoutFaults(result) ? FaultNeed.NoneInjected : FaultNeed.Unknown,
        Repeat = commands.Repeat,
        Break = commands.Break,
        Protocols = IProtocolSource.Of(scenario),
    };

    // A run continues after a leak, and reports it at its end. What has happened since then cannot have caused it.
    private List<TraceRecord> UpTo(Violation? violation)
    {
        if (violation is not { Class: ViolationClass.Leak }
            || _events?.FindLast(static one => one.Kind == TraceKind.Violation) is not { } last
            || (last.Step, last.At) == (violation.Step, violation.At))
        {
            return _events ?? [];
        }

        List<TraceRecord> before = [.. _events.TakeWhile(one => one.Step <= violation.Step && one.At <= violation.At && one != last)];
        return [.. before, last with { Number = before.Count + 1, Step = violation.Step, At = violation.At }];
    }

    private bool IsWithoutFaults(RunResult? result) =>
        result is not null && !InjectedFaults.AreCountedIn(result) && _events is not null && InjectedFaults.In(_events) is [];

    private void Add(TraceRecord happened)
    {
        _payloadBytes += happened.Payload?.Length ?? 0;
        _events = _events is { Count: < EventsMax } && _payloadBytes <= PayloadBytesMax ? _events : null;
        _events?.Add(happened);
    }
}

using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

// Code is held where an async method resumes, or where it first uses a field or a captured variable. This is tried only for HTTP requests,
// because the pipeline of ASP.NET Core shows which code they await, and for a GET only if that makes a call.

/// <summary>
/// The code that a request does not await runs only after the answer, as it may on a busy machine. For example, a task from
/// <c>Task.Run</c> then finds the <c>DbContext</c> of its request disposed. Unlike <see cref="DelayTrial"/>, it needs no call.
/// </summary>
internal sealed class SlowTaskTrial : HeldCallTrial
{
    public override string Name => "SlowTask";

    public override bool HoldsTasks => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) =>
        selection.Usual is { HasUnawaitedWork: true } or { LateErrors: not [] } ? [new RequestTrial(this)] : [];

    // The server disposes the services of a request only after it has sent the answer.
    public override void Disturb(IHeldCall held) => held.Sleep(IHeldCall.ExecutionTime);

    public override string Condition(ObservedCall? call, string? partner) => "work that it does not await is slow";

    public override string Story(RequestTrial trial, ObservedCall call) => "work that the request does not await continues only now";
}

using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

// This rule needs an exception that reaches the user's code within a minute after the response. So it misses:
// - an exception that stays in the task of a library, as with `_ = db.SaveChangesAsync()`, because libraries also throw and catch such
//   exceptions on purpose;
// - an exception other than ObjectDisposedException that occurs even without a delay, because an incomplete test setup causes those too;
// - work that only reads stale data, such as an HttpContext that Kestrel has given to the next request;
// - work that still ends before the response if it is 0.8 s late, because the request itself takes longer.

/// <summary>
/// A request has succeeded, and work that outlives it then meets a disposed object, such as the request's <c>DbContext</c>. No client sees
/// that exception, whether the work logs it, swallows it or leaves it in its task. For example, a handler starts <c>Task.Run(() =>
/// db.SaveChangesAsync())</c> and returns 200, and the task finds its <c>DbContext</c> disposed. An <c>ObjectDisposedException</c> counts
/// even if it is swallowed. A <c>NullReferenceException</c>, or a library's <c>InvalidOperationException</c>, counts only if a mere delay
/// has caused it.
/// </summary>
internal sealed class LateUse : RequestRule
{
    public override string Name => "late-use";

    public override string Claim => "Work that outlives its request uses nothing that has ended with it.";

    public override string Assumption => "The work that fails after the response is needed.";

    public override string Predicate => "fails after its answer";

    public override string Repair =>
        "Await the work. Or copy the values that it needs before the answer, and give it a scope of its own from IServiceScopeFactory.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new ExpectedDisposal()];

    public override Breach? Check(Evidence evidence)
    {
        // A host that stops disposes everything: see UncleanStop.
        if (evidence.Trial.Trial.StartsHost
            || evidence.Trial.First.LateErrors.FirstOrDefault(error => Counts(error, evidence)) is not { } late)
        {
            return null;
        }

        string when = IsUsual(late, evidence) ? "This happens afterwards, even without a fault:" : "This happens afterwards:";
        return new Breach(Harm.LateException)
        {
            Observation = $"The request has succeeded. {when}",
            Exception = late,
            SharedCause = $"{Name} {late.Signature}",
        };
    }

    private static bool Counts(RequestError error, Evidence evidence)
    {
        // An exception that occurs even without a fault is reported only by SlowTaskTrial. In other trials, it would hide the later rules.
        if (IsUsual(error, evidence))
        {
            return error.IsOfDisposedObject && evidence.Kind is SlowTaskTrial;
        }

        // An ended object may also cause other exceptions, as IHttpContextAccessor does by returning null. They count after a mere delay.
        return error.IsOfDisposedObject || evidence.Kind is DelayTrial or SlowTaskTrial;
    }

    private static bool IsUsual(RequestError error, Evidence evidence) =>
        evidence.Expected.Includes(usual => usual.LateErrors.Any(one => one.Signature == error.Signature));
}

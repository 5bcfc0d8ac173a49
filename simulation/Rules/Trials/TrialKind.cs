using System.Text.Json;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

// A trial executes a request once more, and disturbs it in one way. Each way is one class: it selects the calls at which it is worth
// trying, says what it does in the words of a report, and acts on the guest. It judges nothing. The rules compare the result with the
// references, which are executions without a fault, so a new kind of trial is checked by all rules at once.
//
// A kind has no fields, and TrialKinds lists one object of each. A RequestTrial adds the state, the actors and the call at which it is
// tried. Most new kinds derive from HeldCallTrial, which holds that call back while something else happens.
/// <summary>One way to execute a request in a trial.</summary>
internal abstract class TrialKind
{
    /// <summary>Its name in recordings, such as <c>Overlap</c>. It never changes.</summary>
    public abstract string Name { get; }

    /// <summary>Its column in the table of routes and faults, such as "answer lost" for the name <c>AnswerLost</c>.</summary>
    public virtual string Title => JsonNamingPolicy.KebabCaseLower.ConvertName(Name).Replace('-', ' ');

    /// <summary>The fault that the selected call gets; null if no call gets one.</summary>
    public abstract MachineFaultKind? Fault { get; }

    /// <summary>How long that fault lasts; null if the trial ends it.</summary>
    public virtual TimeSpan? FaultDuration => null;

    /// <summary>Whether the host ends, and a new one takes its place.</summary>
    public virtual bool ReplacesHost => false;

    /// <summary>Whether that host is killed, and so gets no chance to finish its work. Otherwise it is stopped gracefully.</summary>
    public virtual bool KillsHost => false;

    /// <summary>Whether a second copy waits in a queue, so that the expected effect is that of two requests.</summary>
    public virtual bool QueuesSecondCopy => false;

    /// <summary>Whether a fault in background work has the same result for all routes, so that one route can try it for all.</summary>
    public virtual bool IsSharedByRoutes => true;

    /// <summary>Returns the trials of this kind that are worth a try for one request.</summary>
    public abstract IEnumerable<RequestTrial> Select(TrialSelection selection);

    /// <summary>Returns the end of a finding's title, which follows "if", such as "the host crashes".</summary>
    /// <param name="call">The call that has got the fault, if any.</param>
    /// <param name="partner">The route of the second request; null if that is a copy, or if there is none.</param>
    public abstract string Condition(ObservedCall? call, string? partner);

    /// <summary>Returns the line after <c>FAULT</c> in the calls of a finding.</summary>
    public virtual string Story(RequestTrial trial, ObservedCall call) => CallFault.Of(Fault!.Value).Story(call.Server);
}

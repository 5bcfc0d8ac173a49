using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// Stack walks are a large part of the cost of a trial. A verdict names only the lines of the call that has got the fault, and the run
// that confirms it walks all stacks again. So screening takes the other stacks from the references.

/// <summary>Tells <see cref="CallOrigins"/> which stacks a screening needs. See <see cref="Shortcuts.FewerHooks"/>.</summary>
internal sealed class StackShortcuts(CallOrigins origins)
{
    private Dictionary<string, ObservedCall>? _usual;

    /// <summary>Call it outside the simulation, before each execution.</summary>
    public void Prepare(RequestTrial next, RequestPlan plan)
    {
        if (!plan.Shortcuts.HasFlag(Shortcuts.FewerHooks))
        {
            return;
        }

        // The first sequence of two actors shows which of their clients send from a loop.
        bool isReference = next.Kind is Reference or BacklogDelayTrial;
        origins.KnowsLoops = !isReference || plan.References.Any(one => one.Trial.Partner == next.Partner && one.Second is not null);
        origins.Recall = null;
        if (!isReference && next is { Kind: not UndisturbedTrial, Call: var faulted })
        {
            _usual ??= CallsWithOneOrigin(plan);
            origins.Recall = call => call.Name == faulted ? null : Caller.Unsimulated(() => _usual.GetValueOrDefault(call.Name));
        }
    }

    private static Dictionary<string, ObservedCall> CallsWithOneOrigin(RequestPlan plan) => plan.References
        .SelectMany(static reference => reference.Outcomes()).SelectMany(static outcome => outcome.Calls)
        .Where(static call => call.Owner != CallOwners.Background)
        .GroupBy(static call => call.Name)
        .Where(static same => same.All(call => call.Stack.SequenceEqual(same.First().Stack) && call.Handler == same.First().Handler))
        .ToDictionary(static same => same.Key, static same => same.First(), StringComparer.Ordinal);
}

// A state machine refers to what it awaits through an awaiter field. Combinators such as Task.WhenAll and Task.Run do not refer to their
// tasks, so those links are found in the other direction, through continuations.

using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Threads;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Verdicts;

/// <summary>Arranges the suspended async methods of a process in chains.</summary>
internal sealed class AwaitChains
{
    private const int DepthMax = 200;

    // The keys are the objects that hold state machines: tasks, pooled boxes and async iterators.
    private readonly Dictionary<object, TimeSpan> _since = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<object, List<object>> _parts = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<object> _blocking = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<object> _visited = new(ReferenceEqualityComparer.Instance);
    private readonly List<AwaitChain> _chains = [];

    private AwaitChains()
    {
    }

    public static IReadOnlyList<AwaitChain> Of(ProcessActivity activity)
    {
        var chains = new AwaitChains();
        object[] methods = [.. activity.Suspended().Select(run => chains.Add(run.Method, run.At))];
        var inner = new HashSet<object>(methods.SelectMany(method => chains.Below(method, 0)), ReferenceEqualityComparer.Instance);

        // Methods that await each other in a cycle have no outermost one, so all others are tried as well.
        foreach (object method in methods.OrderBy(inner.Contains))
        {
            if (!chains._visited.Contains(method) && Members.Read(MachineOf(method), AwaitLines.StateField) is >= 0)
            {
                chains.Follow(method, new AwaitChain([], null, default, chains._blocking.Contains(method)));
            }
        }

        return chains._chains;
    }

    private static object? MachineOf(object? holder) => holder as IAsyncStateMachine ?? Members.Read(holder, "StateMachine");

    /// <summary>Returns what a state machine waits for. Only the awaiter of the current await is set.</summary>
    public static object? AwaitedBy(object? machine)
    {
        object? awaited = machine?.GetType().GetFields(Members.OfInstance)
            .Where(static field => field.Name.StartsWith("<>u__", StringComparison.Ordinal))
            .Select(field => FirstReferenceIn(field.GetValue(machine))).FirstOrDefault(static found => found is not null);

        // Task.WaitAsync and ValueTask.AsTask.
        while (awaited is Task && (Members.Read(awaited, "_task") ?? Members.Read(awaited, "_source")) is { } wrapped)
        {
            awaited = wrapped;
        }

        return awaited;
    }

    private static object? FirstReferenceIn(object? value) => value?.GetType() is not { IsValueType: true } type ? value
        : type.IsPrimitive ? null
        : type.GetFields(Members.OfInstance).Select((FieldInfo field) => FirstReferenceIn(field.GetValue(value)))
            .FirstOrDefault(static found => found is not null);

    private object Add(Task task, TimeSpan since)
    {
        // The consumer of an async iterator awaits the state machine itself.
        object method = MachineOf(task) is IAsyncDisposable iterator ? iterator : task;
        _since[method] = since;
        foreach (object next in AsyncStack.ContinuationsOf(task).TakeWhile(static next => MachineOf(next) is null))
        {
            if (next is ManualResetEventSlim)
            {
                _blocking.Add(method);
            }

            _parts.TryAdd(next, []);
            _parts[next].Add(method);
        }

        return method;
    }

    private List<object> Next(object method) => AwaitedBy(MachineOf(method)) is not { } awaited ? []
        : MachineOf(awaited) is not null ? [awaited]
        : _parts.GetValueOrDefault(awaited) ?? [];

    // Pooled boxes are not recorded, so the search continues through them.
    private IEnumerable<object> Below(object method, int depth) =>
        Next(method).SelectMany(next => _since.ContainsKey(next) || depth > DepthMax ? [next] : Below(next, depth + 1));

    private void Follow(object method, AwaitChain outer)
    {
        object machine = MachineOf(method)!;
        AwaitChain chain = outer with
        {
            Methods = [.. outer.Methods, machine],
            Awaited = AwaitedBy(machine),
            Since = _since.GetValueOrDefault(method, outer.Since),
        };
        _visited.Add(method);
        List<object> next = chain.Methods.Count > DepthMax ? [] : Next(method).FindAll(one => !_visited.Contains(one));
        if (next.Count == 0)
        {
            _chains.Add(chain);
        }

        next.ForEach(one => Follow(one, chain));
    }
}

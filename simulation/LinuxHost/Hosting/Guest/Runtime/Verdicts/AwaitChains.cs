// A state machine refers to what it awaits through an awaiter field. Combinators such as Task.WhenAll and Task.Run do not refer to their
// tasks, so those links are found in the other direction, through continuations.

using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Arranges the suspended async methods of a process in chains.</summary>
internal sealed class AwaitChains
{
    private const int DepthMax = 200;

    // The keys are the objects that hold suspended methods: tasks, pooled boxes and async iterators.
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
            if (!chains._visited.Contains(method) && AsyncFrame.In(method) is [{ IsAwaiting: true }, ..])
            {
                chains.Follow(method, new AwaitChain([], null, default, chains._blocking.Contains(method)));
            }
        }

        return chains._chains;
    }

    private object Add(Task task, TimeSpan since)
    {
        // The consumer of an async iterator awaits the state machine itself.
        object method = AsyncFrame.In(task) is [{ Address: 0, State: IAsyncDisposable iterator }] ? iterator : task;
        _since[method] = since;
        foreach (object next in AsyncStack.ContinuationsOf(task).TakeWhile(static next => AsyncFrame.In(next) is []))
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

    private List<object> Next(object method) => AsyncFrame.AwaitedIn(method) is not { } awaited ? []
        : AsyncFrame.In(awaited) is not [] ? [awaited]
        : _parts.GetValueOrDefault(awaited) ?? [];

    // Pooled boxes are not recorded, so the search continues through them.
    private IEnumerable<object> Below(object method, int depth) =>
        Next(method).SelectMany(next => _since.ContainsKey(next) || depth > DepthMax ? [next] : Below(next, depth + 1));

    private void Follow(object method, AwaitChain outer)
    {
        AwaitChain chain = outer with
        {
            Methods = [.. outer.Methods, .. Enumerable.Reverse(AsyncFrame.In(method))],
            Awaited = AsyncFrame.AwaitedIn(method),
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

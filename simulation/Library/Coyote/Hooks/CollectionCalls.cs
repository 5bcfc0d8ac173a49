using System.Reflection;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;

namespace SimGraph.Coyote.Hooks;

/// <summary>
/// Finds data races on collections, inside which Coyote cannot switch threads. If one thread is about to call a collection while another
/// one reaches it too, nothing orders the two calls, and real threads could be inside it at once.
/// </summary>
internal static class CollectionCalls
{
    private static List<Call> _pending = [];

    /// <summary>Call it at the beginning of each schedule.</summary>
    internal static void Begin() => _pending = [];

    /// <summary>
    /// The collection behind a query or a view such as <c>Values</c>, or else the object itself. Null for a thread-safe or a user's type.
    /// </summary>
    internal static object? CollectionOf(object? target) => target?.GetType() switch
    {
        { Namespace: "System.Linq" } type => CollectionOf(FieldOf(type, "_source")?.GetValue(target)),
        { Namespace: "System.Collections.Generic", Name: "KeyCollection" or "ValueCollection" } type =>
            FieldOf(type, "_dictionary")?.GetValue(target) ?? target,
        { Namespace: "System.Collections.Generic" } => target,

        // The synchronized wrappers are not public.
        { Namespace: "System.Collections" or "System.Collections.ObjectModel" or "System.Collections.Specialized", IsPublic: true } =>
            target,
        _ => null,
    };

    /// <summary>Fails the schedule if another thread is about to make a conflicting call.</summary>
    internal static void Check(object collection, bool isWrite, string method, string place)
    {
        foreach (Call other in _pending)
        {
            Specification.Assert(
                other.Collection != collection || !(isWrite || other.IsWrite),
                "Data race on an object that is not thread-safe: {0} at {1} can overlap {2} at {3}.",
                method, place, other.Method, other.Place);
        }
    }

    /// <summary>Lets other threads run just before a call.</summary>
    internal static void Interleave(object collection, bool isWrite, string method, string place)
    {
        List<Call> pending = _pending;
        var call = new Call(collection, isWrite, method, place);
        pending.Add(call);
        SchedulingPoint.Interleave();
        pending.Remove(call);
    }

    private static FieldInfo? FieldOf(Type type, string name) => type.GetField(name, BindingFlags.NonPublic | BindingFlags.Instance);

    private sealed record Call(object Collection, bool IsWrite, string Method, string Place);
}

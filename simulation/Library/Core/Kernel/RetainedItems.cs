// The ledger sees tasks, timers, connections and files, but not an entry that stays in a dictionary. Following fields by reflection checks
// a new collection without a change of the scenario; one that keeps items by design needs a [LongLived] attribute with its reason.
// Counting the callbacks of tokens depends on private fields of the runtime.

using System.Collections;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Finds memory leaks: collections that still hold items while the program is idle. It follows fields from the running tasks of a process,
/// so the program needs no changes. It does not see local variables.
/// </summary>
/// <param name="isOwn">Whether a type belongs to the program. Among other types, only delegates and collections are followed.</param>
/// <param name="limits">
/// How many items a <c>Type.field</c> may hold across all instances; 0 if it is not listed. A field of a generic type, such as your own
/// queue, is reported under the field that refers to it, and a captured variable under its method.
/// </param>
public sealed class RetainedItems(Func<Type, bool> isOwn, IReadOnlyDictionary<string, int> limits)
{
    /// <summary>The name for the callbacks that are registered with all cancellation tokens.</summary>
    public const string Registrations = "CancellationToken.Register";

    private readonly Dictionary<Type, (TypeLayout Layout, bool FollowsFields)> _types = [];
    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);
    private readonly Queue<(object Value, string Owner)> _pending = [];

    /// <summary>The number of items in each field that exceeds its limit. Call it between steps of the process.</summary>
    public SortedDictionary<string, int> Of(Incarnation process)
    {
        ArgumentNullException.ThrowIfNull(process);
        var found = new Dictionary<string, int>(StringComparer.Ordinal);
        _seen.Clear();
        _pending.Clear();
        foreach (LedgerEntry entry in process.Ledger.Snapshot())
        {
            Follow(entry.Body, entry.Name);
        }

        while (_pending.TryDequeue(out (object Value, string Owner) next))
        {
            Visit(next.Value, next.Owner, found);
        }

        var exceeding = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach ((string name, int count) in found)
        {
            if (count > limits.GetValueOrDefault(name))
            {
                exceeding.Add(name, count);
            }
        }

        return exceeding;
    }

    private void Follow(object? value, string owner)
    {
        if (value is not (null or string) && _seen.Add(value))
        {
            _pending.Enqueue((value, owner));
        }
    }

    private void Visit(object value, string owner, Dictionary<string, int> found)
    {
        if (value is Delegate function)
        {
            Follow(function.Target, TypeLayout.NameOf(function.Method));
            return;
        }

        if (value is CancellationTokenSource source)
        {
            found[Registrations] = found.GetValueOrDefault(Registrations) + CountCallbacks(source);
            return;
        }

        (TypeLayout layout, bool followsFields) = Classify(value.GetType());
        if (followsFields)
        {
            foreach (TypeLayout.NamedField field in layout.Fields)
            {
                Follow(field.Info.GetValue(value), field.Name ?? owner);
            }
        }
        else if (layout.IsImmutableArray)
        {
            // It cannot grow, so only its items are examined. Its default value cannot be enumerated.
            FollowItems(Read(value, "array") as Array ?? Array.Empty<object>(), owner);
        }
        else if (layout.IsGrowable && FollowItems((IEnumerable)value, owner) is > 0 and int count)
        {
            found[owner] = found.GetValueOrDefault(owner) + count;
        }
    }

    /// <summary>Returns the number of items that are not null.</summary>
    private int FollowItems(IEnumerable items, string owner)
    {
        int count = 0;
        foreach (object? item in items)
        {
            Follow(item, owner);
            count += item is null ? 0 : 1;
        }

        return count;
    }

    private (TypeLayout Layout, bool FollowsFields) Classify(Type type)
    {
        if (!_types.TryGetValue(type, out (TypeLayout, bool) known))
        {
            var layout = TypeLayout.Of(type);
            _types[type] = known = (layout, !type.IsArray && (isOwn(type) || layout.IsContainer));
        }

        return known;
    }

    // The runtime has no public way to count them. RetainedItemsTests notices if its fields change.
    private static int CountCallbacks(CancellationTokenSource source)
    {
        int count = 0;
        for (object? node = Read(Read(source, "_registrations"), "Callbacks"); node is not null; node = Read(node, "Next"))
        {
            count++;
        }

        return count;
    }

    private static object? Read(object? holder, string field) =>
        holder is null ? null : TypeLayout.Of(holder.GetType()).FindDeclared(field)?.GetValue(holder);
}

// SimGraph derives from the code of each class of .NET whether it is thread-safe. Passing a collection to LINQ or to a JSON serializer
// counts as a read, and every method of a DbContext, a hash algorithm or a cipher counts as a write.

using System.Reflection;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Finds the objects that a call of the framework uses without synchronization: its receiver, and objects inside that.</summary>
/// <param name="plans">Knows what each method does.</param>
/// <param name="unsimulated">Runs a function outside the simulation.</param>
/// <param name="noteGap">Is called for a collection that is wrapped in too many views.</param>
internal sealed class UnsafeObjects(CallPlans plans, Func<Func<object?>, object?> unsimulated, Action<CoverageGap> noteGap)
{
    private readonly List<(object Subject, ObjectUse Use)> _used = [];
    private readonly List<(object Subject, CallPlan Plan)> _visited = [];

    public static bool IsDbContext(object? subject) => Members.Is(subject, DataHooks.Context.Type);

    /// <summary>Returns the first object that the call uses, or null. Most calls use no further one.</summary>
    /// <param name="subject">The receiver.</param>
    /// <param name="key">The <see cref="MethodKey"/> of the method.</param>
    /// <param name="others">The further objects.</param>
    public (object Subject, ObjectUse Use)? UsedBy(object subject, ReadOnlySpan<char> key, out (object Subject, ObjectUse Use)[] others)
    {
        others = [];
        CallPlan plan = PlanOf(subject, key);
        if (plan.Calls.Length == 0)
        {
            return plan.Use == ObjectUse.None ? null : (subject, plan.Use);
        }

        Visit(subject, plan, depth: 0, mayWrite: true);
        (object, ObjectUse)? first = _used.Count == 0 ? null : _used[0];
        others = _used.Count > 1 ? [.. _used[1..]] : others;
        _used.Clear();
        _visited.Clear();
        return first;
    }

    private CallPlan PlanOf(object subject, ReadOnlySpan<char> key) => plans.Find(subject, key) ?? AddPlan(subject, key.ToString());

    private CallPlan AddPlan(object subject, string key) => (CallPlan)unsimulated(() => plans.Add(subject, key))!;

    private void Visit(object subject, CallPlan plan, int depth, bool mayWrite)
    {
        if (plan.Use != ObjectUse.None)
        {
            Note(subject, mayWrite ? plan.Use : ObjectUse.Read);
        }

        if (plan.Calls.Length == 0 || HasVisited(subject, plan))
        {
            return;
        }

        _visited.Add((subject, plan));
        foreach ((FieldInfo[] path, string key) in plan.Calls)
        {
            object? inner = subject;
            foreach (FieldInfo field in path)
            {
                inner = inner is null ? null : field.GetValue(inner);
            }

            if (inner is not null && CheckLimits.CollectionViews.Allows(depth + 1, noteGap))
            {
                Visit(inner, PlanOf(inner, key), depth + 1, mayWrite && !plan.IsGetter);
            }
        }
    }

    // Contains would call Equals of the program's objects, which must not run inside the detector.
    private bool HasVisited(object subject, CallPlan plan)
    {
        foreach ((object known, CallPlan used) in _visited)
        {
            if (known == subject && ReferenceEquals(used, plan))
            {
                return true;
            }
        }

        return false;
    }

    private void Note(object subject, ObjectUse use)
    {
        for (int i = 0; i < _used.Count; i++)
        {
            if (_used[i].Subject == subject)
            {
                _used[i] = use == ObjectUse.Write ? (subject, use) : _used[i];
                return;
            }
        }

        _used.Add((subject, use));
    }
}

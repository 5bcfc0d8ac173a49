using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Notes the <see cref="HookGaps"/> of each assembly that a program loads, so a library that none uses has no gap.</summary>
internal sealed class HookReview
{
    // Threads of the runtime also load assemblies.
    private readonly ConcurrentDictionary<string, bool> _reviewed = new(StringComparer.Ordinal);
    private readonly HookScope _scope;

    /// <summary>Also initializes the tables of hooks, which a thread of a program must not do in only one of several runs.</summary>
    public HookReview(HostedPlan plan)
    {
        _scope = HookScope.Runs;
        if (plan.ChecksLeaks)
        {
            _scope |= HookScope.Stops;
        }

        if (plan.ReplacesMain)
        {
            _scope |= HookScope.Stops | HookScope.Tests;
        }

        OnLoad(CoreHooks.CoreLibrary, typeof(object).Assembly.Location, static _ => null);
    }

    /// <param name="name">The simple name of the assembly.</param>
    /// <param name="path">Its original file.</param>
    /// <param name="findOther">Returns the file of another assembly of the same program, or null.</param>
    public void OnLoad(string name, string path, Func<string, string?> findOther)
    {
        if (_reviewed.TryAdd(path, true))
        {
            HookGaps.Of(name, _scope, wanted => wanted == name ? path : findOther(wanted)).ForEach(NotedGaps.AddLasting);
        }
    }
}

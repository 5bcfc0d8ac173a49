using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Notices that two requests use one context of EF Core. Its tracked entities would carry one trial into the next.</summary>
internal sealed class SharedContexts(CallWatch calls)
{
    private const int ContextsMax = 64;

    private readonly List<(object? Id, int Trial)> _saved = [];

    public bool Exist { get; private set; }

    /// <summary>Counts the executions.</summary>
    public int Trial { get; set; }

    /// <summary>Returns <see cref="Exist"/>.</summary>
    public bool OnSave(object context)
    {
        if (calls.Owner.Value == CallOwners.Request && _saved.Count < ContextsMax)
        {
            // A pooled context has another ID for each lease.
            object? id = ProgramObjects.Call(context, DataHooks.ContextId.Name);
            Exist |= _saved.Exists(known => known.Trial != Trial && id?.Equals(known.Id) == true);
            _saved.Add((id, Trial));
        }

        return Exist;
    }
}

using SimGraph.Rules.Coverage;

namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>Remembers which locks were requested while others were held. Opposite orders only suggest a deadlock.</summary>
internal sealed class LockOrders(Action<CoverageGap> noteGap)
{
    private readonly Dictionary<(string Held, string Wanted), Access> _orders = [];

    /// <summary>Returns the request of another actor that has taken two of these locks in the opposite order, if there is one.</summary>
    public Access? Add(in Access request, string wanted)
    {
        Access? opposite = null;
        foreach (string held in request.Locks)
        {
            if (_orders.ContainsKey((held, wanted)) || CheckLimits.LockPairs.Allows(_orders.Count + 1, noteGap))
            {
                _orders[(held, wanted)] = request;
            }

            // A further lock that both hold keeps them apart.
            if (_orders.TryGetValue((wanted, held), out Access other) && other.Actor != request.Actor
                && !Array.Exists(other.Locks, request.Locks.Contains))
            {
                opposite = other;
            }
        }

        return opposite;
    }
}

using SimGraph.Rules.Coverage;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Remembers which locks were requested while others were held. Opposite orders only suggest a deadlock.</summary>
/// <typeparam name="TRequest">What the caller wants to know of a request.</typeparam>
internal sealed class LockOrders<TRequest>(Action<CoverageGap> noteGap)
{
    private readonly Dictionary<(string Held, string Wanted), (object Actor, string[] Locks, TRequest Request)> _orders = [];

    /// <summary>Returns the latest request of another actor for two of these locks in the opposite order, or else the default.</summary>
    public TRequest? Add(object actor, string[] locks, string wanted, TRequest request)
    {
        TRequest? opposite = default;
        foreach (string held in locks)
        {
            if (_orders.ContainsKey((held, wanted)) || CheckLimits.LockPairs.Allows(_orders.Count + 1, noteGap))
            {
                _orders[(held, wanted)] = (actor, locks, request);
            }

            // A further lock that both hold keeps them apart.
            if (_orders.TryGetValue((wanted, held), out (object Actor, string[] Locks, TRequest Request) other) && other.Actor != actor
                && !Array.Exists(other.Locks, locks.Contains))
            {
                opposite = other.Request;
            }
        }

        return opposite;
    }
}

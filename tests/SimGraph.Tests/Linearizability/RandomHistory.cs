using SimGraph.Simulation.Linearizability;

namespace SimGraph.Tests.Linearizability;

/// <summary>
/// Generates linearizable histories: operations take effect sequentially, and each call and response is placed around its effect. Some
/// operations lose their responses.
/// </summary>
internal static class RandomHistory
{
    /// <param name="random">The source of randomness.</param>
    /// <param name="initial">The initial state.</param>
    /// <param name="clients">The number of clients.</param>
    /// <param name="length">The maximum number of operations.</param>
    /// <param name="act">Draws an operation and computes its result in the given state.</param>
    /// <param name="forget">Removes the result from an operation.</param>
    /// <param name="reach">The maximum distance of a call or response from its effect, counted in effects.</param>
    public static List<Operation<TAction>> Of<TState, TAction>(
        Random random,
        TState initial,
        int clients,
        int length,
        Func<Random, TState, (TAction Action, TState Next)> act,
        Func<TAction, TAction> forget,
        int reach = 5)
    {
        var history = new List<Operation<TAction>>();
        TState state = initial;
        long[] free = new long[clients];
        for (int i = 0; i < length; i++)
        {
            // The effect of operation i is at time 1000 (i + 1); its call and its answer are around that moment.
            long effect = 1000L * (i + 1);
            int client = Enumerable.Range(0, clients).OrderBy(_ => random.Next())
                .FirstOrDefault(candidate => free[candidate] < effect, -1);
            if (client < 0)
            {
                continue;
            }

            (TAction action, state) = act(random, state);
            long called = Math.Max(free[client], effect - random.Next(1000 * reach)) + 1;
            called = Math.Min(called, effect);
            bool isForgotten = random.Next(8) == 0;
            long returned = isForgotten ? Operation<TAction>.Never : effect + 1 + random.Next(1000 * reach);
            history.Add(
                new Operation<TAction>(
                    isForgotten ? clients + i : client, isForgotten ? forget(action) : action, called,
                    returned) { Position = (ulong)effect });
            free[client] = isForgotten ? effect : returned;
        }

        return history;
    }
}

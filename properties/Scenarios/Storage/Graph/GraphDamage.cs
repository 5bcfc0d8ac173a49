using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>Adds or deletes one key-value pair directly in the tree. Verification must detect the damage, whichever pair it is.</summary>
internal static class GraphDamage
{
    /// <param name="graph">The graph to damage. It is unusable afterwards.</param>
    /// <param name="number">Selects the pair and the kind of damage.</param>
    /// <param name="stop">Cancels the check.</param>
    /// <exception cref="StorageViolationException">Verification did not detect the damage.</exception>
    public static async Task CheckNoticedAsync(LoggedGraph graph, ulong number, CancellationToken stop)
    {
        var pairs = new List<(byte[] Key, byte[] Value)>();
        await using (LsmCursor cursor = graph.Tree.OpenCursor(LsmRange.All, null))
        {
            await cursor.MoveToFirstAsync(stop);
            while (cursor.IsValid)
            {
                if (!cursor.Key.Span.SequenceEqual(LoggedGraph.AppliedKey))
                {
                    pairs.Add((cursor.Key.ToArray(), cursor.Value.ToArray()));
                }

                await cursor.MoveNextAsync(stop);
            }
        }

        if (pairs.Count == 0)
        {
            return;
        }

        (byte[] key, byte[] value) = pairs[(int)(number / 2 % (ulong)pairs.Count)];
        byte[] adjacent = [.. key[..^1], (byte)(key[^1] ^ 1)];
        bool isAdded = number % 2 == 0 && !pairs.Exists(pair => pair.Key.AsSpan().SequenceEqual(adjacent));
        SpillingBatch batch = graph.Tree.CreateSpillingBatch();
        batch.Begin(graph.Tree.LastSequence + 1);
        if (isAdded)
        {
            batch.Changes.Put(adjacent, value);
        }
        else
        {
            batch.Changes.Delete(key);
        }

        await batch.ApplyAsync(stop);
        try
        {
            if ((await graph.Store.VerifyAsync(stop)).IsSound)
            {
                throw new StorageViolationException(
                    "graph.damage-unnoticed",
                    $"verification found no problem, although pair {Convert.ToHexString(isAdded ? adjacent : key)} was "
                        + $"{(isAdded ? "added" : "deleted")}");
            }
        }
        catch (GraphStoreCorruptException)
        {
            // Verification failed on the damage, which also counts as detecting it.
        }
    }
}

using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>Replaces the entire content of a tree, or starts a replacement and abandons it.</summary>
internal static class TreeReplacing
{
    /// <summary>
    /// The changes that turn the old content into the new. A tree that lost the replacement replays them from its owner's log.
    /// </summary>
    public static BatchEntry[] ChangesOf(LsmOperation operation) =>
    [
        .. Enumerable.Range(0, TreeKeys.Count).Select(static key => new BatchEntry(PlannedChangeKind.Delete, key, 0, 0)),
        .. operation.Changes.Where(static change => change.Kind == PlannedChangeKind.Put),
    ];

    /// <summary>Replaces the tree's content with that of a moment.</summary>
    /// <param name="tree">The tree whose content is replaced.</param>
    /// <param name="next">The new content and its sequence.</param>
    /// <param name="abandons">Whether to abandon the replacement once it is written.</param>
    /// <param name="onReplace">Called just before the new content may take effect.</param>
    /// <param name="prompt">Checks that cancelled calls end promptly.</param>
    /// <param name="stop">Cancels the replacement.</param>
    /// <exception cref="LsmException">The disk or the tree has failed.</exception>
    public static async Task RunAsync(
        LsmTree tree, TreeMoment next, bool abandons, Action onReplace, Promptness prompt, CancellationToken stop)
    {
        LsmReplacement replacement = tree.BeginReplacement(next.Sequence);
        bool isTaken = false;
        try
        {
            foreach (KeyValuePair<string, TreeValue> pair in next.Content.Pairs)
            {
                await prompt.CallAsync(
                    "adding to a replacement",
                    () => replacement.AddAsync(TreeKeys.BytesOf(pair.Key), pair.Value.ToBytes(), stop).AsTask());
            }

            await CheckOrderAsync(replacement, next.Content, stop);
            await prompt.CallAsync("finishing a replacement", () => replacement.FinishAsync(stop));
            if (!abandons)
            {
                isTaken = true;
                onReplace();

                // Not checked for promptness: the manifest change must become durable, or the state after a restart would be unknown.
                await tree.ReplaceAsync(replacement, stop);
            }
        }
        finally
        {
            // Once ReplaceAsync is called, the tree owns the replacement.
            if (!isTaken)
            {
                await replacement.AbandonAsync();
                await replacement.AbandonAsync();
            }
        }
    }

    // A key that is not greater than the previous one must be refused without effect.
    private static async Task CheckOrderAsync(LsmReplacement replacement, TreeContent content, CancellationToken stop)
    {
        if (content.Pairs.IsEmpty)
        {
            return;
        }

        try
        {
            await replacement.AddAsync(TreeKeys.BytesOf(content.Pairs.Last().Key), default, stop);
        }
        catch (FormatException)
        {
            return;
        }

        throw new StorageViolationException("lsm.replacement-out-of-order", "a replacement accepted the same key twice");
    }
}

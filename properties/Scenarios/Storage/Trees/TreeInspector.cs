using System.Globalization;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>Compares a tree with its expected content through every kind of read.</summary>
internal static class TreeInspector
{
    private const int SeekStride = 7;
    private const int MixedMoves = 6;

    /// <summary>Checks point reads, and scans in both directions.</summary>
    /// <exception cref="StorageViolationException">The tree differs from the expected content.</exception>
    public static async Task CheckAsync(LsmTree tree, TreeContent expected, LsmSnapshot? at, CancellationToken stop)
    {
        await CheckGetsAsync((key, token) => tree.GetAsync(key, at, token), expected, stop);
        foreach (bool backward in (bool[])[false, true])
        {
            await using LsmCursor cursor = tree.OpenCursor(LsmRange.All, at);
            await CheckCursorAsync(cursor, expected, backward, stop);
        }
    }

    /// <summary>Checks one full scan.</summary>
    public static async Task ScanAsync(LsmTree tree, TreeContent expected, bool backward, CancellationToken stop)
    {
        await using LsmCursor cursor = tree.OpenCursor(LsmRange.All, null);
        await CheckCursorAsync(cursor, expected, backward, stop);
    }

    /// <summary>Reads every key, including those that do not exist.</summary>
    public static async Task CheckGetsAsync(
        Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask<LsmValue>> get, TreeContent expected, CancellationToken stop)
    {
        for (int number = 0; number < TreeKeys.Count; number++)
        {
            string key = TreeKeys.Of(number);
            LsmValue found = await get(TreeKeys.BytesOf(key), stop);
            bool exists = expected.Pairs.TryGetValue(key, out TreeValue value);
            if (found.Found != exists || (exists && !value.IsSame(found.Value.Span)))
            {
                throw new StorageViolationException(
                    "lsm.wrong-answer", $"key {number} {Shown(exists, value)}, but it was read as {Shown(found.Found, found.Value)}");
            }
        }
    }

    /// <summary>Seeks forward and backward in ranges, to keys inside, before and after them.</summary>
    public static async Task CheckSeeksAsync(LsmTree tree, TreeContent expected, CancellationToken stop)
    {
        for (int number = 0; number < TreeKeys.Count; number += SeekStride)
        {
            string[] bounds = [TreeKeys.Of(number), TreeKeys.Of((number * 5) + 11)];
            Array.Sort(bounds, StringComparer.Ordinal);
            string sought = TreeKeys.Of((number * 3) + 2);
            await using LsmCursor cursor = tree.OpenCursor(new LsmRange(TreeKeys.BytesOf(bounds[0]), TreeKeys.BytesOf(bounds[1])), null);
            KeyValuePair<string, TreeValue>[] pairs =
                [.. expected.Pairs.Where(
                    pair => string.CompareOrdinal(bounds[0], pair.Key) <= 0 && string.CompareOrdinal(pair.Key, bounds[1]) < 0)];
            await cursor.SeekAsync(TreeKeys.BytesOf(sought), stop);
            CheckSought(cursor, [.. pairs.Where(pair => string.CompareOrdinal(sought, pair.Key) <= 0).Take(1)]);
            await cursor.SeekBackwardAsync(TreeKeys.BytesOf(sought), stop);
            CheckSought(cursor, [.. pairs.Where(pair => string.CompareOrdinal(pair.Key, sought) <= 0).TakeLast(1)]);
            await CheckMixedMovesAsync(cursor, pairs, new SeededRandom((pairs.Length * TreeKeys.Count) + number), stop);
        }
    }

    /// <summary>A cursor that changes direction, or seeks its current key, must not depend on its earlier moves.</summary>
    private static async Task CheckMixedMovesAsync(
        LsmCursor cursor, KeyValuePair<string, TreeValue>[] pairs, Random random, CancellationToken stop)
    {
        int at = -1;
        for (int move = 0; move < MixedMoves && pairs.Length > 0; move++)
        {
            bool backward = random.Next(2) == 0;
            bool isShown = (uint)at < (uint)pairs.Length;
            if (isShown && random.Next(2) == 0)
            {
                at += backward ? -1 : 1;
                await MoveAsync(cursor, backward, stop);
            }
            else
            {
                at = isShown && random.Next(2) == 0 ? at : random.Next(pairs.Length);
                byte[] key = TreeKeys.BytesOf(pairs[at].Key);
                await (backward ? cursor.SeekBackwardAsync(key, stop) : cursor.SeekAsync(key, stop));
            }

            CheckSought(cursor, (uint)at < (uint)pairs.Length ? [pairs[at]] : []);
        }
    }

    private static void CheckSought(LsmCursor cursor, KeyValuePair<string, TreeValue>[] expected)
    {
        if (expected.Length > 0)
        {
            CheckShown(cursor, expected[0]);
        }
        else if (cursor.IsValid)
        {
            throw new StorageViolationException("lsm.wrong-seek", $"a cursor shows {Name(cursor.Key)} where no key is expected");
        }
    }

    /// <summary>Checks a cursor over the entire content.</summary>
    public static async Task CheckCursorAsync(LsmCursor cursor, TreeContent expected, bool backward, CancellationToken stop)
    {
        if (backward)
        {
            await cursor.MoveToLastAsync(stop);
        }
        else
        {
            await cursor.MoveToFirstAsync(stop);
        }

        IEnumerable<KeyValuePair<string, TreeValue>> pairs = backward ? expected.Pairs.Reverse() : expected.Pairs;
        foreach (KeyValuePair<string, TreeValue> pair in pairs)
        {
            CheckShown(cursor, pair);
            await MoveAsync(cursor, backward, stop);
        }

        if (cursor.IsValid)
        {
            throw new StorageViolationException("lsm.wrong-scan", $"a cursor shows {Name(cursor.Key)} after the last expected key");
        }
    }

    /// <summary>Checks a cursor's current key and value.</summary>
    public static void CheckShown(LsmCursor cursor, KeyValuePair<string, TreeValue> expected)
    {
        if (!cursor.IsValid || TreeKeys.TextOf(cursor.Key.Span) != expected.Key || !expected.Value.IsSame(cursor.Value.Span))
        {
            string shown = cursor.IsValid ? $"{Name(cursor.Key)} {Shown(true, cursor.Value)}" : "nothing";
            throw new StorageViolationException(
                "lsm.wrong-scan",
                $"a cursor shows {shown} instead of {Name(TreeKeys.BytesOf(expected.Key))} {Shown(true, expected.Value)}");
        }
    }

    public static async ValueTask MoveAsync(LsmCursor cursor, bool backward, CancellationToken stop)
    {
        if (backward)
        {
            if (!cursor.TryMovePrevious())
            {
                await cursor.MovePreviousAsync(stop);
            }
        }
        else if (!cursor.TryMoveNext())
        {
            await cursor.MoveNextAsync(stop);
        }
    }

    private static string Name(ReadOnlyMemory<byte> key) => Convert.ToHexString(key.Span[^Math.Min(4, key.Length)..]);

    private static string Shown(bool exists, TreeValue value) =>
        exists ? string.Create(CultureInfo.InvariantCulture, $"has value {value.Seed}x{value.Size}") : "does not exist";

    private static string Shown(bool exists, ReadOnlyMemory<byte> value) =>
        exists
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{value.Length} bytes {Convert.ToHexString(value.Span[..Math.Min(4, value.Length)])}") : "absent";
}

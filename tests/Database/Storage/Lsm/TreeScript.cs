using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

/// <summary>
/// Runs a script of bytes, which shrinks well, against a tree. The low bits of a byte select the action, the high bits the amount.
/// Snapshots and cursors stay open across flushes, compactions and writes, and are compared with the state at which they were opened.
/// </summary>
internal sealed class TreeScript(Func<bool, IPlatform> restart, LsmOptions options) : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;
    private readonly List<(LsmSnapshot Snapshot, ImmutableSortedDictionary<string, string> State)> _snapshots = [];
    private readonly List<OpenCursor> _cursors = [];
    private TreeLab? _lab;
    private int _putCount;

    public TreeLab Lab => _lab!;

    public async Task RunAsync(byte[] script)
    {
        _lab = await TreeLab.OpenAsync(restart(false), null, options);
        foreach (byte step in script)
        {
            await StepAsync(step & 15, step >> 4);
        }

        await Lab.AssertEqualsModelAsync();
        foreach ((LsmSnapshot snapshot, ImmutableSortedDictionary<string, string> state) in _snapshots)
        {
            await Lab.AssertEqualsModelAsync(snapshot, state);
        }

        foreach (OpenCursor cursor in _cursors)
        {
            await cursor.CheckToTheEndAsync();
        }

        await Lab.AssertIsSoundAsync();
        await ReopenAsync(powerLoss: true);
        await Lab.AssertEqualsModelAsync();
        await Lab.Tree.CompactAsync(LsmRange.All, None);
        await Lab.AssertEqualsModelAsync();
        await Lab.AssertIsSoundAsync();
        if (!script.Any(step => (step & 15) == 8))
        {
            // Only visible entries remain: no tombstones and no older versions.
            Assert.Equal(Lab.Model.Now.Count, Lab.Tree.Statistics.Levels.Sum(level => level.Entries));
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_lab is not null)
        {
            await ReleaseAllAsync();
            await _lab.DisposeAsync();
        }
    }

    private static string KeyOf(int number) => number % 7 == 0 ? $"k{number / 10:D2}" : $"k{number / 10:D2}{(char)('a' + (number % 10))}";

    private async Task StepAsync(int action, int size)
    {
        switch (action)
        {
            case 0:
            case 1:
                await Lab.ApplyAsync([.. Enumerable.Range(0, 1 + size).Select(i => Put((size * 37) + (i * (action + 1)) + _putCount))]);
                break;
            case 2:
                await Lab.ApplyAsync(Put(size * 11));
                break;
            case 3:
                await Lab.DeleteAsync(KeyOf((size * 11) + (_putCount % 5)));
                break;
            case 4:
                await Lab.DeleteRangeAsync(KeyOf(size * 10), KeyOf((size * 10) + 15 + (_putCount % 20)));
                break;
            case 5:
                await Lab.ApplyAsync(
                    Put(size * 10), Put((size * 10) + 3), new TreeChange(KeyOf(size * 10), null, KeyOf((size * 10) + 20)),
                    Put((size * 10) + 3),
                    new TreeChange(KeyOf((size * 10) + 40)), Put((size * 10) + 40));
                break;
            case 6:
                await Lab.Tree.FlushAsync(None);
                Assert.Equal(Lab.Model.LastSequence, Lab.Tree.DurableSequence);
                break;
            case 7:
                await Lab.Tree.CompactAsync(size < 8 ? LsmRange.All : TreeLab.RangeOf(KeyOf(size * 9), KeyOf((size * 9) + 30)), None);
                break;
            case 8:
                _snapshots.Add((Lab.Tree.TakeSnapshot(), Lab.Model.Now));
                break;
            case 9 when _snapshots.Count > 0:
                _snapshots[size % _snapshots.Count].Snapshot.Dispose();
                _snapshots.RemoveAt(size % _snapshots.Count);
                break;
            case 10 when _cursors.Count < 4:
                await OpenCursorAsync(size);
                break;
            case 11 when _cursors.Count > 0:
                await _cursors[size % _cursors.Count].MoveAsync(size);
                break;
            case 12:
                string start = KeyOf(size * 8);
                await Lab.AssertScansAsync(Lab.Model.Now, null, start, size % 2 == 0 ? null : KeyOf((size * 8) + 20));
                break;
            case 13:
                await ReopenAsync(powerLoss: size < 8);
                break;
            case 14 when _snapshots.Count > 0:
                (LsmSnapshot snapshot, ImmutableSortedDictionary<string, string> state) = _snapshots[size % _snapshots.Count];
                await Lab.AssertEqualsModelAsync(snapshot, state);
                break;
            default:
                await Lab.ApplyAsync(new TreeChange(KeyOf(size * 13), new string('x', 20 * size)));
                break;
        }
    }

    private async Task OpenCursorAsync(int size)
    {
        string? start = size % 3 == 0 ? null : KeyOf(size * 4);
        string? end = size % 2 == 0 ? null : KeyOf((size * 4) + 70);
        (LsmSnapshot Snapshot, ImmutableSortedDictionary<string, string> State)? at = _snapshots.Count > 0 && size % 4 == 0 ? _snapshots[0]
            : null;
        LsmCursor cursor = Lab.Tree.OpenCursor(TreeLab.RangeOf(start, end), at?.Snapshot);
        var open = new OpenCursor(cursor, TreeModel.In(at?.State ?? Lab.Model.Now, start, end));
        _cursors.Add(open);
        if (size > 5)
        {
            // Other cursors are first positioned by a later step, when the files may have changed.
            await open.MoveAsync(size);
        }
    }

    private TreeChange Put(int number) => new(KeyOf(number % 300), $"value {++_putCount} {new string('v', _putCount % 23)}");

    private async Task ReopenAsync(bool powerLoss)
    {
        await ReleaseAllAsync();
        TreeModel model = Lab.Model;
        await Lab.DisposeAsync();
        _lab = await TreeLab.OpenAsync(restart(powerLoss), model, options);
    }

    private async Task ReleaseAllAsync()
    {
        foreach ((LsmSnapshot snapshot, _) in _snapshots)
        {
            snapshot.Dispose();
        }

        foreach (OpenCursor cursor in _cursors)
        {
            await cursor.DisposeAsync();
        }

        _snapshots.Clear();
        _cursors.Clear();
    }
}

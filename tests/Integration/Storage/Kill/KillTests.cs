// Sends SIGKILL to a process that writes real files. A killed process loses its memory, but no data that it has handed to the kernel. So
// this test finds premature acknowledgements, leftover files and handles, and failed recoveries. Power loss is covered by the simulated
// disk.

using System.Buffers.Binary;
using System.Globalization;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using SimGraph.StorageWriter;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.Kill;

[Nightly("commands")]
public sealed class KillTests(ITestOutputHelper output)
{
    private const int Lanes = 2;

    private static readonly int KillsInLane = Math.Max(1, NightlySettings.Read("SIMGRAPH_KILLS", 200) / Lanes);

    [Fact]
    public async Task After_many_kills_no_acknowledged_write_is_lost_and_nothing_leaks()
    {
        Lane[] lanes = await Task.WhenAll(Enumerable.Range(0, Lanes).Select(lane => Task.Run(() => KillLoopAsync(new Random(lane)))));
        Array.ForEach(lanes, lane => output.WriteLine(lane.ToString()));
    }

    private static async Task<Lane> KillLoopAsync(Random random)
    {
        using var folder = new TemporaryFolder();
        var total = new Lane(0, 0, 0, 0);

        // Processes that die before they have written anything prove nothing. How much each component writes depends on the scheduler,
        // so the kills continue until all have written enough.
        for (int kill = 0; kill < KillsInLane || !total.HasWrittenEnough; kill++)
        {
            Assert.True(kill < 10 * KillsInLane, $"a component does not write: {total}");

            // Some writers are killed while they open their files, most while they write.
            int lines = random.Next(5) == 0 ? random.Next(5) : random.Next(5, 150);
            WriterProcess run = await WriterProcess.RunAsync(folder.Path, lines);
            total = new Lane(
                await CheckWalAsync(folder.Path, Math.Max(total.Wal, run.Acknowledged("wal"))),
                await CheckKeyValueAsync(folder.Path, Math.Max(total.KeyValue, run.Acknowledged("kv"))),
                await CheckAuditAsync(folder.Path, Math.Max(total.Audit, run.Acknowledged("audit"))),
                total.Busy + (run.Lines > 4 ? 1 : 0));
            AssertNoHandle(folder.Path);
        }

        return total;
    }

    private static StoragePlatform Platform(string folder) => new(new FileSystemDisk(folder));

    private static async Task<ulong> CheckWalAsync(string folder, ulong acknowledged)
    {
        StoragePlatform platform = Platform(folder);
        await using var scope = new TaskScope(platform.Tasks, "check");
        WriteAheadLog log = await WriteAheadLog.OpenAsync(platform, scope, WalWriting.Options, CancellationToken.None);
        ulong next = log.Recovered.Start.Index;
        foreach (LogEntry entry in log.Recovered.Entries)
        {
            Assert.Equal(++next, entry.Index);
            Assert.True(
                entry.Payload.Span.SequenceEqual(WalWriting.Payload(entry.Index)), $"entry {entry.Index} is not what was appended");
        }

        Assert.True(next >= acknowledged, $"entry {acknowledged} of the log was acknowledged, the last one is {next}");
        await log.StopAsync();
        return next;
    }

    private static async Task<ulong> CheckKeyValueAsync(string folder, ulong acknowledged)
    {
        StoragePlatform platform = Platform(folder);
        await using var scope = new TaskScope(platform.Tasks, "check");

        // The check starts no flush or compaction of its own: its stop could interrupt one, whose tables only the next open removes.
        LsmOptions idle = KeyValueWriting.Options.Tree with
        {
            MemtableBytes = 16 << 20, LevelZeroCompactionTables = 32, LevelZeroStallTables = 64, LevelOneBytes = 64 << 20,
        };
        KeyValueStore store =
            await KeyValueStore.OpenAsync(platform, scope, KeyValueWriting.Options with { Tree = idle }, CancellationToken.None);
        LsmValue found = await store.GetAsync(KeyValueWriting.LastKey, at: null, CancellationToken.None);
        ulong last = found.Found ? BinaryPrimitives.ReadUInt64LittleEndian(found.Value.Span) : 0;
        Assert.True(last >= acknowledged, $"batch {acknowledged} of the store was acknowledged, the last one is {last}");
        for (ulong number = last; number > 0 && number + KeyValueWriting.Keys > last; number--)
        {
            // Each batch is complete, and the values that it replaced are gone.
            LsmValue value = await store.GetAsync(KeyValueWriting.Key(number), at: null, CancellationToken.None);
            byte[]? expected = KeyValueWriting.Value(number);
            Assert.True(
                value.Found == expected is not null && value.Value.Span.SequenceEqual(expected),
                $"batch {number} of {last} is not what was written");
        }

        LsmVerification check = await store.Tree.VerifyAsync(CancellationToken.None);
        Assert.True(check.IsGood, string.Join('\n', check.Problems));
        await store.StopAsync();
        string[] names =
            [.. Directory.EnumerateFiles(Path.Join(folder, KeyValueWriting.Options.Tree.Folder)).Select(path => Path.GetFileName(path))];
        Assert.DoesNotContain(names, name => name.EndsWith(".tmp", StringComparison.Ordinal));

        int tables = store.Tree.Statistics.Levels.Sum(level => level.Tables);
        Assert.Equal(tables, names.Count(name => name.EndsWith(".sst", StringComparison.Ordinal)));
        return last;
    }

    private static async Task<ulong> CheckAuditAsync(string folder, ulong acknowledged)
    {
        StoragePlatform platform = Platform(folder);
        await using var scope = new TaskScope(platform.Tasks, "check");
        AuditLog log = await AuditLog.OpenAsync(platform, scope, AuditWriting.Options, CancellationToken.None);
        AuditVerification found = await log.VerifyAsync(CancellationToken.None);
        Assert.True(found.IsSound, found.FirstBad?.ToString());
        Assert.True(found.LastSequence >= acknowledged, $"event {acknowledged} was acknowledged, the last one is {found.LastSequence}");
        await log.ReadAsync(
            AuditFilter.All,
            record =>
            {
                Assert.Equal(record.Sequence.ToString(CultureInfo.InvariantCulture), record.Resource);
                return ValueTask.FromResult(true);
            },
            CancellationToken.None);
        await log.StopAsync();
        await log.StopAsync();
        string[] names =
            [.. Directory.EnumerateFiles(Path.Join(folder, AuditWriting.Options.Directory)).Select(path => Path.GetFileName(path))];
        Assert.DoesNotContain(names, name => name.EndsWith(".tmp", StringComparison.Ordinal) || names.Contains($"{name}.gz"));
        return found.LastSequence;
    }

    private static void AssertNoHandle(string folder)
    {
        const string Handles = "/proc/self/fd";
        if (Directory.Exists(Handles))
        {
            IEnumerable<string> targets = Directory.EnumerateFiles(Handles)
                .Select(handle => new FileInfo(handle).LinkTarget ?? string.Empty);
            Assert.DoesNotContain(targets, target => target.StartsWith(folder, StringComparison.Ordinal));
        }
    }

    private sealed record Lane(ulong Wal, ulong KeyValue, ulong Audit, int Busy)
    {
        public bool HasWrittenEnough => Math.Min(Wal, Math.Min(KeyValue, Audit)) > (ulong)KillsInLane && Busy > KillsInLane / 2;
    }
}

using System.IO.MemoryMappedFiles;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>What a process finds after its machine has lost power.</summary>
public sealed class DurabilityTests
{
    private static int _boots;

    [Theory]
    [InlineData(true, "kept")]
    [InlineData(false, "")]
    public void A_file_keeps_only_what_was_flushed(bool flushes, string expected) => AcrossPowerLoss(
        () =>
        {
            using FileStream file = File.Create("/data");
            file.Flush(flushToDisk: true);
            file.Write("kept"u8);
            file.Flush(flushes);
        },
        () => Assert.Equal(expected, File.ReadAllText("/data")));

    [Fact]
    public void A_mapped_file_keeps_what_was_flushed() => AcrossPowerLoss(
        static () =>
        {
            using var file = MemoryMappedFile.CreateFromFile("/data", FileMode.Create, mapName: null, capacity: 100);
            using MemoryMappedViewAccessor view = file.CreateViewAccessor();
            view.Write(5, (byte)7);
            view.Flush();
        },
        static () => Assert.Equal(7, File.ReadAllBytes("/data")[5]));

    [Theory]
    [InlineData("/other")]
    [InlineData("/data")]
    public void The_flush_of_a_view_leaves_out_other_views(string flushed) => AcrossPowerLoss(
        () =>
        {
            Array.ForEach(["/data", "/other"], static path => CreateDurably(path, length: 1 << 17));
            MemoryMappedViewAccessor first = MemoryMappedFile.CreateFromFile("/data").CreateViewAccessor(0, 1);
            MemoryMappedViewAccessor second = MemoryMappedFile.CreateFromFile(flushed).CreateViewAccessor(1 << 16, 1);
            first.Write(0, (byte)1);
            second.Write(0, (byte)1);
            second.Flush();
        },
        () => Assert.Equal((0, 1), (File.ReadAllBytes("/data")[0], File.ReadAllBytes(flushed)[1 << 16])));

    [Fact]
    public void The_flush_of_a_view_leaves_out_the_writes_beside_it() => AcrossPowerLoss(
        static () =>
        {
            CreateDurably("/data", length: 3 << 16);
            FileStream file = File.Open("/data", FileMode.Open);
            RandomAccess.Write(file.SafeFileHandle, Enumerable.Repeat((byte)1, 3 << 16).ToArray(), 0);
            MemoryMappedFile.CreateFromFile(file, null, 0, MemoryMappedFileAccess.ReadWrite, default, leaveOpen: true)
                .CreateViewAccessor(1 << 16, 1).Flush();
        },
        static () => Assert.Equal([0, 1, 0], File.ReadAllBytes("/data").Chunk(1 << 16).Select(static part => part[0])));

    [Theory]
    [InlineData(29, 0)]
    [InlineData(40, 1)]
    public void Linux_writes_a_store_to_an_open_view_back(int seconds, byte expected) => AcrossPowerLoss(
        () =>
        {
            CreateDurably("/data", length: 2);
            MemoryMappedViewAccessor view = MemoryMappedFile.CreateFromFile("/data").CreateViewAccessor();
            Thread.Sleep(TimeSpan.FromSeconds(77));
            view.Write(0, (byte)1);
            Thread.Sleep(TimeSpan.FromSeconds(seconds));
            view.Write(1, (byte)1);
        },
        () => Assert.Equal([expected, 0], File.ReadAllBytes("/data")));

    [Theory]
    [InlineData("nothing", "kept kept/file old old/inner")]
    [InlineData("time", "moved moved/file new new/inner")]
    [InlineData("flush", "moved moved/file new new/inner new/inner/file")]
    public void Folders_are_as_durable_as_the_names_of_files(string follows, string expected) => AcrossPowerLoss(
        () =>
        {
            Array.ForEach(["/top/old/inner", "/top/kept"], static folder => Directory.CreateDirectory(folder));
            CreateDurably("/top/kept/file", length: 1);
            Thread.Sleep(TimeSpan.FromMinutes(1));
            Directory.Delete("/top/old", recursive: true);
            Directory.Move("/top/kept", "/top/moved");
            Directory.CreateDirectory("/top/new/inner");
            Thread.Sleep(follows == "time" ? 6000 : 0);
            CreateDurably(follows == "flush" ? "/top/new/inner/file" : "/other", length: 1);
        },
        () => Assert.Equal(expected, string.Join(' ', Tree("/top"))));

    [Fact]
    public void No_power_loss_takes_a_file_or_a_folder_that_has_only_moved()
    {
        for (int seed = 1; seed <= 60; seed++)
        {
            AcrossPowerLoss(
                () =>
                {
                    Array.ForEach(["/top/a/b", "/top/c/marked"], static folder => Directory.CreateDirectory(folder));
                    Array.ForEach(["/top/a/b/file", "/top/c/marked/inner"], static path => CreateDurably(path, length: 1));
                    MoveRandomly(new Random(seed));
                },
                static () => Assert.Equal(
                    ["file", "inner", "marked"], Tree("/top").Select(Path.GetFileName).Where(static name => name!.Length > 3).Order()),
                new DiskFaultOptions().PowerLoss, (ulong)seed);
        }
    }

    [Theory]
    [InlineData("nothing", false)]
    [InlineData("time", true)]
    [InlineData("flush", true)]
    public void A_mode_is_as_durable_as_a_name(string follows, bool isKept) => AcrossPowerLoss(
        () =>
        {
            using FileStream file = File.Create("/data");
            file.Flush(flushToDisk: true);
            File.SetAttributes("/data", FileAttributes.ReadOnly);
            Thread.Sleep(follows == "time" ? 6000 : 0);
            file.Flush(flushToDisk: follows == "flush");
        },
        () => Assert.Equal(isKept, new FileInfo("/data").IsReadOnly));

    [Fact]
    public void Shared_memory_is_lost_with_the_power() => AcrossPowerLoss(
        static () =>
        {
            Array.ForEach(["/dev/shm/lost", "/dev/shm/moved"], static path => CreateDurably(path, length: 1));
            File.Move("/dev/shm/moved", "/moved", overwrite: true);
            Thread.Sleep(TimeSpan.FromHours(1));
        },
        static () => Assert.Equal((0, 1), (Directory.GetFiles("/dev/shm").Length, File.ReadAllBytes("/moved").Length)));

    [Theory]
    [InlineData(4, null)]
    [InlineData(20, "")]
    [InlineData(3600, "kept")]
    public void Linux_writes_names_and_data_back_after_its_delays(int seconds, string? expected) => AcrossPowerLoss(
        () =>
        {
            File.WriteAllText("/data", "kept");
            Thread.Sleep(TimeSpan.FromSeconds(seconds));
            File.AppendAllText("/data", " and lost");
        },
        () => Assert.Equal(expected, File.Exists("/data") ? File.ReadAllText("/data") : null));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_file_that_moves_between_folders_keeps_one_name(bool flushes)
    {
        HashSet<string> outcomes = [];
        for (ulong seed = 1; seed <= 20; seed++)
        {
            AcrossPowerLoss(
                () =>
                {
                    Array.ForEach(["/jobs/inbox", "/jobs/done"], static folder => Directory.CreateDirectory(folder));
                    CreateDurably("/jobs/inbox/job", length: 1);
                    File.Move("/jobs/inbox/job", "/jobs/done/job");
                    CreateDurably(flushes ? "/jobs/done/job" : "/other", length: 1);
                },
                () => outcomes.Add(Assert.Single(Directory.GetFiles("/jobs", "job", SearchOption.AllDirectories))),
                new DiskFaultOptions().PowerLoss, seed);
        }

        Assert.Equal(flushes ? 1 : 2, outcomes.Count);
    }

    [Theory]
    [InlineData("WAL", "FULL", 1)]
    [InlineData("WAL", "OFF", 0)]
    [InlineData("TRUNCATE", "FULL", 1)]
    [InlineData("TRUNCATE", "OFF", 0)]
    public void SQLite_keeps_a_commit_only_if_it_flushes(string journal, string flushes, long rows) => AcrossPowerLoss(
        () =>
        {
            using SqliteConnection db = Databases.Open("/rows.db");
            db.Execute($"PRAGMA journal_mode={journal}");
            db.Execute($"CREATE TABLE t(x); PRAGMA synchronous={flushes}; INSERT INTO t VALUES (1)");
        },
        () =>
        {
            using SqliteConnection db = Databases.Open("/rows.db");
            Assert.Equal(rows, db.Execute("SELECT COUNT(*) FROM t"));
        });

    [Fact]
    public void A_crash_ends_the_transaction_of_its_process() => Runs.Passing(static async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        var written = new TaskCompletionSource();
        machine.Boot(async (_, stop) =>
        {
            await using SqliteConnection db = Databases.Open("/rows.db");
            db.Execute("CREATE TABLE t(x)");
            await using var command = new SqliteCommand("INSERT INTO t VALUES (1)", db);
            command.Transaction = (SqliteTransaction)await db.BeginTransactionAsync(stop);
            await command.ExecuteNonQueryAsync(stop);
            written.SetResult();
            await Task.Delay(Timeout.Infinite, stop);
        });
        await written.Task;
        machine.Crash();
        await machine.Boot(static (_, _) =>
        {
            using SqliteConnection db = Databases.Open("/rows.db");
            Assert.Equal(1L, db.Execute("INSERT INTO t VALUES (2); SELECT COUNT(*) FROM t"));
            return Task.CompletedTask;
        }).Exited;
    });

    [Fact]
    public void A_crash_at_any_moment_of_a_commit_keeps_it_whole() => SimulationTest.Run(
        static async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            machine.Boot(static (_, _) =>
            {
                using SqliteConnection db = Databases.Open("/rows.db");
                Assert.Equal(0L, db.Execute("CREATE TABLE IF NOT EXISTS t(x); SELECT COUNT(*) % 2 FROM t"));
                while (true)
                {
                    using SqliteTransaction transaction = db.BeginTransaction();
                    using var command = new SqliteCommand("INSERT INTO t VALUES (1); INSERT INTO t VALUES (2)", db, transaction);
                    command.ExecuteNonQuery();
                    transaction.Commit();
                    Thread.Sleep(1);
                }
            });
            for (int crashes = 0; crashes < 5; crashes++)
            {
                await Task.Delay(7);
                machine.Crash();
                machine.Restart();
            }

            machine.Crash();
        },
        options: new() { Seeds = 10 });

    [Fact]
    public void A_process_can_crash_inside_a_function_that_SQLite_calls() => Runs.Passing(static async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        bool isInside = false;
        machine.Boot((_, _) =>
        {
            using SqliteConnection db = Databases.Open(":memory:");
            db.CreateFunction("wait", () => SpinWait.SpinUntil(() => !(isInside = true), Timeout.Infinite));
            return Task.FromResult(db.Execute("SELECT wait()"));
        });
        await Task.Delay(50);
        machine.Crash();
        Assert.True(isInside);
    });

    [Fact]
    public void The_pool_of_SQLite_may_outlive_a_stop() => Runs.Passing(static async _ =>
    {
        await using var db = new SqliteConnection("Data Source=/rows.db");
        await db.OpenAsync();
        Assert.Equal(1L, db.Execute("SELECT 1"));
    });

    [Fact]
    public void A_static_field_begins_again_also_for_reflection()
    {
        const System.Reflection.BindingFlags Static = System.Reflection.BindingFlags.NonPublic | System.Reflection.BindingFlags.Static;
        static void Boot() =>
            Assert.Equal((1, (object)1), (++_boots, typeof(DurabilityTests).GetField(nameof(_boots), Static)!.GetValue(null)));

        AcrossPowerLoss(Boot, Boot);
        Assert.Equal(0, _boots);
    }

    private static IEnumerable<string> Tree(string root) => Directory.GetFileSystemEntries(root, "*", SearchOption.AllDirectories)
        .Select(path => Path.GetRelativePath(root, path).Replace('\\', '/')).Order(StringComparer.Ordinal);

    // The names of the folders that may be lost have at most three characters.
    private static void MoveRandomly(Random random)
    {
        for (int step = 0; step < 15; step++)
        {
            string[] all = [.. Tree("/top").Select(static path => $"/top/{path}")], folders = ["/top", .. all.Where(Directory.Exists)];
            (string entry, string folder) = (all[random.Next(all.Length)], folders[random.Next(folders.Length)]);
            Action[] changes =
            [
                () => Directory.CreateDirectory($"{folder}/{step}"),
                () => Directory.Move(entry, $"{folder}/{Path.GetFileName(entry)}"),
                () => Directory.Move(entry, $"{folder}/{Path.GetFileName(entry)}"),
                () => Directory.Delete(Path.GetFileName(entry).Length > 3 ? "/missing" : entry),
            ];
            Assert.True(Record.Exception(changes[random.Next(changes.Length)]) is null or IOException);
        }
    }

    private static void CreateDurably(string path, long length)
    {
        using FileStream file = File.OpenWrite(path);
        file.SetLength(length);
        file.Flush(flushToDisk: true);
    }

    private static void AcrossPowerLoss(Action before, Action after, PowerLossPolicy loss = PowerLossPolicy.LosesAll, ulong seed = 1) =>
        Runs.Passing(
            async (world, _) =>
            {
                Machine machine = world.AddMachine("server", new MachineOptions());
                machine.Disk.Faults = new() { PowerLoss = loss };
                foreach (Action program in (Action[])[before, after])
                {
                    var done = new TaskCompletionSource();
                    machine.Boot((_, stop) =>
                    {
                        program();
                        done.SetResult();
                        return Task.Delay(Timeout.Infinite, stop);
                    });
                    await done.Task;
                    machine.PowerLoss();
                }
            },
            seed);
}

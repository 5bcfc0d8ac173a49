using System.Diagnostics;
using System.Formats.Tar;
using System.IO.MemoryMappedFiles;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>What the generators cannot compare with real files: orders, other processes, and the files of the kernel.</summary>
public sealed class FileTests
{
    [Fact]
    public void The_seed_orders_a_listing()
    {
        static string Listing(ulong seed)
        {
            string listing = string.Empty;
            Run(seed, () =>
            {
                Directory.CreateDirectory("/logs");
                Enumerable.Range(0, 10).ToList().ForEach(static number => File.WriteAllText($"/logs/{number}", string.Empty));
                listing = string.Concat(Directory.GetFiles("/logs").Select(Path.GetFileName));
                Assert.Equal(listing, string.Concat(new DirectoryInfo("/logs").EnumerateFiles().Select(static file => file.Name)));
            });
            return listing;
        }

        Assert.Equal(Listing(1), Listing(1));
        Assert.Distinct(["0123456789", Listing(1), Listing(2)]);
    }

    [Fact]
    public void The_first_run_that_extracts_over_a_folder_repeats()
    {
        static ulong Hash() => Runs.Passing(static async _ =>
        {
            Directory.CreateDirectory("/data");
            await TarFile.CreateFromDirectoryAsync("/data", "/data.tar", includeBaseDirectory: true);
            await TarFile.ExtractToDirectoryAsync("/data.tar", "/", overwriteFiles: true);
        }).Hash;

        Assert.Equal(Hash(), Hash());
    }

    [Fact]
    public void An_enumeration_reads_its_folder_each_time() => Run(1, static () =>
    {
        IEnumerable<string> files = Directory.EnumerateFiles(Directory.CreateDirectory("/logs").FullName);
        Assert.Empty(files);
        File.WriteAllText("/logs/a", string.Empty);
        Assert.Single(files);
    });

    [Fact]
    public void A_link_leads_into_the_output_folder_and_out_of_it() => Run(1, static () =>
    {
        string output = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory), parent = Path.GetDirectoryName(output)!;
        File.WriteAllText(Path.Join(output, "inside"), "inside");
        File.WriteAllText(Path.Join(parent, "outside"), "outside");
        File.CreateSymbolicLink(Path.Join(parent, "down"), Path.Join(Path.GetFileName(output), "inside"));
        File.CreateSymbolicLink("up", Path.Join("..", "down"));
        File.CreateSymbolicLink("/absolute", Path.Join(output, "..", "outside"));
        Assert.Equal(("inside", "outside"), (File.ReadAllText("up"), File.ReadAllText("/absolute")));
    });

    [Fact]
    [LinuxOnly("Windows has no modes")]
    [UnsupportedOSPlatform("windows")]
    public void The_umask_applies_to_a_new_file() => Run(1, static () =>
    {
        const UnixFileMode All = (UnixFileMode)0b111_111_111;
        File.Open("/key", new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, UnixCreateMode = All }).Dispose();
        Assert.Equal(All & ~UnixFileMode.GroupWrite & ~UnixFileMode.OtherWrite, File.GetUnixFileMode("/key"));
    });

    [Fact]
    public void A_preallocation_needs_free_space() => Runs.Passing(static async (world, _) =>
        await world.AddMachine("server", new MachineOptions { Disk = new() { CapacityBytes = 1 << 20 } }).Boot(static (_, _) =>
        {
            Assert.Throws<IOException>(static () => File.OpenHandle("/log", FileMode.Create, FileAccess.Write, preallocationSize: 2 << 20));
            Assert.False(File.Exists("/log"));
            return Task.CompletedTask;
        }).Exited);

    [Theory]
    [InlineData(NotifyFilters.LastWrite, "Changed a")]
    [InlineData(NotifyFilters.FileName, "Renamed b")]
    [InlineData(NotifyFilters.DirectoryName, "Created d")]
    [InlineData(NotifyFilters.Attributes, "")]
    [InlineData(NotifyFilters.LastAccess, "Changed a, Changed d")]
    public void A_watcher_gets_what_it_asks_for_also_from_other_processes(NotifyFilters filter, string expected) =>
        OnOneDisk(async (first, second) =>
        {
            List<string> seen = [];
            await StartAsync(first, () =>
            {
                File.WriteAllText(Path.Join(Directory.CreateDirectory("/watched").FullName, "a"), "a");
                var watcher = new FileSystemWatcher("/watched") { NotifyFilter = filter, EnableRaisingEvents = true };
                FileSystemEventHandler add = (_, change) => seen.Add($"{change.ChangeType} {change.Name}");
                watcher.Changed += add;
                watcher.Created += add;
                watcher.Renamed += add.Invoke;
            });
            await StartAsync(second, static () =>
            {
                File.AppendAllText("/watched/a", "b");
                File.Move("/watched/a", "/watched/b");
                Assert.Empty(Directory.CreateDirectory("/watched/d").GetFiles());
            });
            await Task.Delay(1000);
            Assert.Equal(expected, string.Join(", ", seen));
        });

    [Fact]
    [UnsupportedOSPlatform("macos")]
    public void A_lock_on_a_range_keeps_out_other_processes_until_its_own_ends() => OnOneDisk(static async (first, second) =>
    {
        static FileStream Open() => File.Open("/data", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);
        await StartAsync(first, static () =>
        {
            Open().Lock(0, 10);
            Open().Lock(5, 10);
        });
        await StartAsync(second, () =>
        {
            FileStream file = Open();
            file.Lock(15, 1);
            Assert.Throws<IOException>(() => file.Lock(14, 1));
        });
        first.Crash();
        await StartAsync(first, static () =>
        {
            Open().Lock(0, 15);
            Assert.Throws<IOException>(static () => Open().Lock(0, 16));
        });
    });

    [Fact]
    public void Processes_share_the_views_of_a_file_even_after_one_has_crashed() => OnOneDisk(static async (first, second) =>
    {
        static MemoryMappedViewAccessor Map() =>
            MemoryMappedFile.CreateFromFile("/data", FileMode.OpenOrCreate, mapName: null, capacity: 100).CreateViewAccessor();
        await StartAsync(first, static () => Map().Write(0, (byte)1));
        await StartAsync(second, () =>
        {
            MemoryMappedViewAccessor view = Map();
            Assert.Equal(1, view.ReadByte(0));
            first.Crash();
            view.Write(1, (byte)2);
            Assert.Equal([1, 2], File.ReadAllBytes("/data")[..2]);
        });
    });

    [Fact]
    public void A_store_to_a_view_survives_a_write_that_is_in_flight() => Runs.Passing(static async _ =>
    {
        using SafeFileHandle file = File.OpenHandle("/data", FileMode.Create, FileAccess.ReadWrite);
        using var map = MemoryMappedFile.CreateFromFile(file, null, 100, MemoryMappedFileAccess.ReadWrite, default, leaveOpen: true);
        using MemoryMappedViewAccessor view = map.CreateViewAccessor();
        ValueTask write = RandomAccess.WriteAsync(file, new byte[] { 1 }, 0);
        view.Write(1, (byte)2);
        await write;
        Assert.Equal((1, 2), (view.ReadByte(0), view.ReadByte(1)));
    });

    [Fact]
    public void A_view_reports_a_full_disk_and_its_process_can_still_crash() => OnOneDisk(static async (machine, _) =>
    {
        await StartAsync(machine, () =>
        {
            MemoryMappedViewAccessor view = MemoryMappedFile.CreateFromFile("/data", FileMode.Create, null, 100).CreateViewAccessor();
            machine.Disk.FillFor(TimeSpan.FromHours(1));
            view.Write(0, 1);
            Assert.Throws<IOException>(view.Flush);
        });
        machine.Crash();
    });

    [Fact]
    public void A_second_handle_can_own_the_number_of_a_file() => Run(1, static () =>
    {
        SafeFileHandle first = File.OpenHandle("/data", FileMode.Create, FileAccess.Write, FileShare.None);
        using (var second = new SafeFileHandle(first.DangerousGetHandle(), ownsHandle: true))
        {
            RandomAccess.Write(second, "text"u8, 0);
        }

        Assert.Equal("text", File.ReadAllText("/data"));
    });

    [Fact]
    public void Only_one_thread_at_a_time_has_a_lock_file_that_is_deleted_on_close() => Runs.Passing(static _ =>
    {
        static FileStream Lock() => new("/lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, 0, FileOptions.DeleteOnClose);
        int owners = 0;
        return Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Task.Run(async () =>
        {
            for (int attempt = 0; attempt < 100; attempt++)
            {
                FileStream? file = null;
                if (Record.Exception(() => file = Lock()) is null)
                {
                    Assert.Equal(1, Interlocked.Increment(ref owners));
                    await Task.Delay(2);
                    Interlocked.Decrement(ref owners);
                    await file!.DisposeAsync();
                }

                await Task.Delay(1);
            }
        })));
    });

    [Fact]
    public void The_devices_need_no_hardware() => Run(1, static () =>
    {
        File.WriteAllText("/dev/null", "text");
        using SafeFileHandle nothing = File.OpenNullHandle();
        RandomAccess.Write(nothing, "text"u8, 0);
        Assert.Equal((0, FileHandleType.CharacterDevice), (RandomAccess.Read(nothing, new byte[1], 0), nothing.Type));
        using FileStream zeros = File.OpenRead("/dev/zero");
        Assert.Equal((string.Empty, 0), (File.ReadAllText("/dev/null"), zeros.ReadByte()));
        Assert.Throws<IOException>(static () => File.WriteAllText("/dev/full", "text"));
    });

    [Theory]
    [InlineData("/dev/urandom", true)]
    [InlineData("/proc/sys/kernel/random/uuid", true)]
    [InlineData("/proc/self/stat", false)]
    [InlineData("/proc/meminfo", false)]
    public void A_file_of_the_kernel_repeats_with_its_seed(string path, bool isRandom)
    {
        string Read(ulong seed)
        {
            byte[] bytes = new byte[200];
            Run(seed, () =>
            {
                using FileStream file = File.OpenRead(path);
                Assert.NotEqual(0, file.Read(bytes));
            });
            return Convert.ToHexString(bytes);
        }

        Assert.Equal(Read(1), Read(1));
        Assert.True(!isRandom || Read(1) != Read(2));
    }

    [Fact]
    [LinuxOnly("only there does .NET read /proc")]
    [SupportedOSPlatform("linux")]
    public void Dotnet_does_without_the_files_that_the_kernel_lacks() => Run(1, static () =>
    {
        using var process = Process.GetCurrentProcess();
        Assert.NotEqual(0, process.MaxWorkingSet);
        Assert.NotNull(process.Modules);
    });

    [Fact]
    public void Another_file_of_the_kernel_is_missing_for_code_that_can_do_without_it() => Runs.Passing(static async _ =>
    {
        Assert.False(File.Exists("/proc/interrupts"));
        try
        {
            Assert.Fail(await File.ReadAllTextAsync("/proc/interrupts"));
        }
        catch (IOException failure)
        {
            Assert.IsType<FileNotFoundException>(failure);
        }
    });

    [Fact]
    public void Code_that_needs_such_a_file_is_refused() => Assert.Equal(
        "nondeterminism.escape", Runs.Failing(static async _ => Assert.Empty(await File.ReadAllTextAsync("/proc/interrupts"))).Name);

    private static void Run(ulong seed, Action program) => Runs.Passing(_ => Task.Run(program), seed);

    private static void OnOneDisk(Func<Machine, Machine, Task> scenario) => Runs.Passing(async (world, _) =>
    {
        Machine first = world.AddMachine("first", new MachineOptions());
        Machine second = world.AddMachine("second", new MachineOptions { SharesDiskOf = first });
        await scenario(first, second);
        Array.ForEach([first, second], static machine => (machine.IsOn ? machine : null)?.Crash());
    });

    private static Task StartAsync(Machine machine, Action program)
    {
        var done = new TaskCompletionSource();
        machine.Boot((_, stop) =>
        {
            program();
            done.SetResult();
            return Task.Delay(Timeout.Infinite, stop);
        });
        return done.Task;
    }
}

using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A native function that a program looks up is simulated, is harmless, or seems to be missing.</summary>
[LinuxOnly("the functions are those of Linux")]
public sealed class NativeCallTests
{
    [Theory]
    [InlineData("open", true)]
    [InlineData("madvise", true)]
    [InlineData("unlink", false)]
    [InlineData("posix_fadvise", false)]
    public void An_optional_function_is_found_only_if_its_calls_change_nothing_real(string function, bool isFound) => Runs.Passing(_ =>
    {
        Assert.Equal(isFound, NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), function, out nint address));
        Assert.Equal(isFound, address != 0);
        return Task.CompletedTask;
    });

    [Theory]
    [InlineData("libc.so.6", "strlen")]
    [InlineData("libm.so.6", "sinf")]
    public void That_also_holds_for_a_library_that_was_loaded_before_the_run(string name, string harmless)
    {
        nint library = NativeLibrary.Load(name);

        Runs.Passing(platform =>
        {
            Assert.False(NativeLibrary.TryGetExport(library, "unlink", out _));
            Assert.True(NativeLibrary.TryGetExport(library, harmless, out _));
            return Task.CompletedTask;
        });
    }

    [Fact]
    public unsafe void The_address_of_a_function_about_the_process_leads_to_the_simulated_one()
    {
        static nint Find(string function) => NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), function);
        nint getId = 0;

        Runs.Passing(_ =>
        {
            byte* name = stackalloc byte[64];
            Assert.Equal(Environment.ProcessId, ((delegate* unmanaged<int>)(getId = Find("getpid")))());
            Assert.Equal(DateTimeOffset.UtcNow.ToUnixTimeSeconds(), ((delegate* unmanaged<nint, long>)Find("time"))(0));
            Assert.Equal(0, ((delegate* unmanaged<byte*, nint, int>)Find("gethostname"))(name, 64));
            Assert.Equal("server", Marshal.PtrToStringUTF8((nint)name));
            Assert.Equal(Environment.SystemPageSize, ((delegate* unmanaged<int, long>)Find("sysconf"))(30));
            return Task.CompletedTask;
        });

        Assert.Equal(Environment.ProcessId, ((delegate* unmanaged<int>)getId)());
    }

    [Fact]
    public void Dotnet_knows_the_name_and_the_interfaces_of_the_machine() => Runs.Passing(static _ =>
    {
        using var process = System.Diagnostics.Process.GetProcessById(Environment.ProcessId, "server");
        Assert.Equal([1, 2, 0], "lo eth0 eth1".Split(' ').Select(static name => System.Net.IPAddress.Parse($"fe80::1%{name}").ScopeId));
        return Task.CompletedTask;
    });

    [Fact]
    public void A_library_can_be_freed() => Runs.Passing(static _ => Task.Run(static () => NativeLibrary.Free(NativeLibrary.Load("libc"))));

    [Fact]
    public void The_result_of_a_failed_opening_is_a_bad_descriptor() => Runs.Passing(static _ =>
    {
        Assert.Equal((-1, 9), (Close(Open("/missing", flags: 0)), Marshal.GetLastPInvokeError()));
        return Task.CompletedTask;
    });

    [Fact]
    public void A_required_function_is_refused_only_if_it_exists()
    {
        static Task<nint> Find(string library, string function) =>
            Task.FromResult(NativeLibrary.GetExport(NativeLibrary.Load(library), function));

        Assert.Equal("nondeterminism.escape", Runs.Failing(static _ => Find("libc.so.6", "unlink")).Name);
        Assert.Equal("nondeterminism.escape", Runs.Failing(static _ => Find("e_sqlite3", "sqlite3_open")).Name);
        Runs.Passing(static _ => Task.WhenAll(Find("libc.so.6", "fsync"), Find("libm.so.6", "pow")));
        Runs.Passing(static _ => Assert.ThrowsAsync<EntryPointNotFoundException>(static () => Find("libc.so.6", "no_such_function")));
        Runs.Passing(static _ => Assert.ThrowsAsync<DllNotFoundException>(static () => Find("no_such_library", "open")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_folder_that_is_opened_through_an_address_can_be_flushed(bool flushes) => Runs.Passing(async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        machine.Disk.Faults = new() { PowerLoss = PowerLossPolicy.LosesAll };
        var done = new TaskCompletionSource();
        machine.Boot((_, stop) =>
        {
            using (var file = new SafeFileHandle(Open("/old", flags: 0x41), ownsHandle: true))
            {
                RandomAccess.FlushToDisk(file);
            }

            Assert.Equal((-1, 2), (Open("/missing", flags: 0), Marshal.GetLastSystemError()));
            File.Move("/old", "/new");
            using var folder = new SafeFileHandle(Open("/", flags: 0), ownsHandle: true);
            (flushes ? RandomAccess.FlushToDisk : (Action<SafeFileHandle>?)null)?.Invoke(folder);
            done.SetResult();
            return Task.Delay(Timeout.Infinite, stop);
        });
        await done.Task;
        machine.PowerLoss();
        (bool Old, bool New) names = default;
        await machine.Boot((_, _) => Task.FromResult(names = (File.Exists("/old"), File.Exists("/new")))).Exited;
        Assert.Equal((!flushes, flushes), names);
    });

    [DllImport("libc", EntryPoint = "close", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Close(int descriptor);

    private static unsafe int Open(string path, int flags)
    {
        Assert.True(NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "open", out nint open));
        fixed (byte* name = Encoding.UTF8.GetBytes($"{path}\0"))
        {
            return ((delegate* unmanaged<byte*, int, int, int>)open)(name, flags, 0x1A4);
        }
    }
}

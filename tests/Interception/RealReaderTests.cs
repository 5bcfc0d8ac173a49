using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A real file that a run reads behaves like one of its disk.</summary>
public sealed class RealReaderTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public RealReaderTests() => File.WriteAllText(_path, "real");

    [Fact]
    public void A_reader_holds_its_lock_until_it_is_closed() => Run(() =>
    {
        using (File.Open(_path, FileMode.Open, FileAccess.Read, FileShare.None))
        {
            Assert.Throws<IOException>(() => File.ReadAllText(_path));
            Assert.Throws<IOException>(() => File.AppendAllText(_path, "text"));
        }

        File.AppendAllText(_path, "ly");
        Assert.Equal("really", File.ReadAllText(_path));
    });

    [Fact]
    public void A_reader_follows_its_file_through_writes_and_a_deletion() => Run(() =>
    {
        using SafeFileHandle reader = File.OpenHandle(_path, share: FileShare.ReadWrite | FileShare.Delete);
        File.AppendAllText(_path, "ly");
        File.Delete(_path);
        File.WriteAllText(_path, "another");
        byte[] bytes = new byte[RandomAccess.GetLength(reader)];
        RandomAccess.Read(reader, bytes, 0);
        Assert.Equal("really"u8, bytes);
    });

    [Fact]
    [UnsupportedOSPlatform("macos")]
    public void Its_lock_on_a_range_keeps_out_another_process() => Runs.Passing(async (world, _) =>
    {
        await using FileStream reader = File.Open(_path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        reader.Lock(0, 1);
        await world.AddMachine("other", new MachineOptions { SharesDiskOf = world.Harness }).Boot(async (_, _) =>
        {
            await using FileStream writer = File.Open(_path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            Assert.Throws<IOException>(() => writer.Lock(0, 1));
        }).Exited;
    });

    [Fact]
    [LinuxOnly("the function is that of Linux")]
    public void Native_code_can_flush_it() => Run(() =>
    {
        using SafeFileHandle reader = File.OpenHandle(_path);
        Assert.Equal(0, Flush(reader));
    });

    public void Dispose()
    {
        Assert.Equal("real", File.ReadAllText(_path));
        File.Delete(_path);
    }

    private static void Run(Action program) => Runs.Passing(_ => Task.Run(program));

    [DllImport("libc", EntryPoint = "fsync")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Flush(SafeFileHandle file);
}

using System.Runtime.Versioning;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Production;
using SimGraph.Tests.Conformance;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class FileSystemDiskTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-disk-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_root_folder_is_created_with_its_parents()
    {
        string root = Path.Combine(_folder, "a", "b");
        var disk = new FileSystemDisk(root + Path.DirectorySeparatorChar);
        Assert.Equal(root, disk.RootDirectory);
        await disk.PutAsync("file", 1, 2);
        Assert.Equal([1, 2], await File.ReadAllBytesAsync(Path.Combine(root, "file"), TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("lock", true)]
    [InlineData("foreign", false)]
    [LinuxOnly("the test uses the modes of Unix")]
    [UnsupportedOSPlatform("windows")]
    public async Task New_entries_are_private_and_so_is_a_locked_folder_unless_it_is_shared(string? existing, bool isClosed)
    {
        const UnixFileMode Open = (UnixFileMode)0b111_101_101;
        const UnixFileMode Private = (UnixFileMode)0b111_000_000;
        File.SetUnixFileMode(_folder, Open);
        if (existing is not null)
        {
            await File.WriteAllBytesAsync(Path.Join(_folder, existing), [], CancellationToken.None);
            File.SetUnixFileMode(Path.Join(_folder, existing), Open);
        }

        var disk = new FileSystemDisk(_folder);
        await using IAsyncDisposable held = await disk.LockAsync("lock", CancellationToken.None);
        await disk.CreateDirectoryAsync("log", CancellationToken.None);
        await disk.PutAsync("file", 1);

        Assert.Equal(isClosed ? Private : Open, File.GetUnixFileMode(_folder));
        Assert.Equal(Private, File.GetUnixFileMode(Path.Join(_folder, "log")));
        Assert.Equal(Private & ~UnixFileMode.UserExecute, File.GetUnixFileMode(Path.Join(_folder, "file")));
    }

    [Fact]
    public void A_root_that_cannot_be_created_is_reported()
    {
        string file = Path.Combine(_folder, "file");
        File.WriteAllBytes(file, []);
        DiskException failure = Assert.Throws<DiskException>(() => new FileSystemDisk(Path.Combine(file, "root")));
        Assert.Contains(file, failure.Path, StringComparison.Ordinal);
    }

    [Fact]
    [LinuxOnly("the test writes to /dev/full")]
    public async Task A_full_device_is_reported_as_full()
    {
        var disk = new FileSystemDisk(_folder);
        File.CreateSymbolicLink(Path.Combine(_folder, "full"), "/dev/full");
        await using IFile file = await disk.OpenAsync("full", FileOpenMode.Existing);
        await DiskExpectations.FailsWithAsync(DiskError.Full, () => file.WriteAsync(0, new byte[16], CancellationToken.None));
    }

    [Fact]
    [LinuxOnly("the test needs a device that cannot be flushed")]
    public async Task A_flush_that_the_kernel_refuses_fails_with_the_errno()
    {
        var disk = new FileSystemDisk(_folder);
        File.CreateSymbolicLink(Path.Combine(_folder, "device"), "/dev/null");
        await using IFile file = await disk.OpenAsync("device", FileOpenMode.Existing);
        DiskException flush = await DiskExpectations.FailsAsync<DiskException>(() => file.FlushAsync(CancellationToken.None));
        DiskException write = await DiskExpectations.FailsAsync<DiskException>(
            () => file.WriteDurablyAsync(0, new byte[16], CancellationToken.None));
        Assert.Contains("errno 22", flush.Message, StringComparison.Ordinal);
        Assert.Contains("errno 22", write.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("loop")]
    [InlineData("loop/file")]
    [InlineData("long")]
    [InlineData("long/file")]
    [LinuxOnly("the test creates symbolic links")]
    public async Task An_inaccessible_path_does_not_count_as_missing(string path)
    {
        var disk = new FileSystemDisk(_folder);
        File.CreateSymbolicLink(Path.Combine(_folder, "loop"), Path.Combine(_folder, "loop"));
        string unknown = path.Replace("long", string.Join('/', Enumerable.Repeat(new string('a', 255), 17)), StringComparison.Ordinal);
        await DiskExpectations.FailsWithAsync(DiskError.InputOutput, async () => await disk.ExistsAsync(unknown, CancellationToken.None));
        await DiskExpectations.FailsWithAsync(DiskError.InputOutput, async () => await disk.ListAsync(unknown, CancellationToken.None));
        await DiskExpectations.FailsWithAsync(DiskError.InputOutput, () => disk.FlushDirectoryAsync(unknown, CancellationToken.None));
        Assert.Throws<DiskException>(() => new FileSystemDisk(Path.Combine(_folder, unknown)));
    }

    [Fact]
    [LinuxOnly("the test creates symbolic links")]
    public async Task A_symbolic_link_exists_only_if_its_target_does()
    {
        var disk = new FileSystemDisk(_folder);
        await disk.PutAsync("file", 1);
        File.CreateSymbolicLink(Path.Combine(_folder, "to-file"), Path.Combine(_folder, "file"));
        File.CreateSymbolicLink(Path.Combine(_folder, "to-nothing"), Path.Combine(_folder, "nothing"));
        Assert.True(await disk.ExistsAsync("to-file", CancellationToken.None));
        Assert.False(await disk.ExistsAsync("to-nothing", CancellationToken.None));
    }
}

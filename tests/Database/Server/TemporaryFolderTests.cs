using System.Runtime.Versioning;
using SimGraph.Server;
using Xunit;

namespace SimGraph.Tests.Server;

[UnsupportedOSPlatform("windows")]
[LinuxOnly("the tests use the modes of Unix")]
public sealed class TemporaryFolderTests : IDisposable
{
    private readonly string _outside = Directory.CreateTempSubdirectory("simgraph-test-").FullName;

    private string Unfinished => Path.Join(_outside, "graph.jsonl.partial");

    public void Dispose() => Directory.Delete(_outside, recursive: true);

    [Fact]
    public void The_files_of_a_running_job_are_private_and_stay()
    {
        using var folder = new TemporaryFolder();
        using FileStream file = folder.CreateUnfinished(Unfinished);
        TemporaryFolder.DeleteAbandoned(TimeProvider.System);
        Assert.True(Directory.Exists(folder.Path));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Unfinished));
        Assert.Throws<IOException>(() => folder.CreateUnfinished(Unfinished));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_files_of_a_killed_job_are_deleted_unless_others_could_have_listed_them(bool isShared)
    {
        DirectoryInfo left = Directory.CreateTempSubdirectory("simgraph-copy-");
        left.UnixFileMode |= isShared ? UnixFileMode.OtherWrite : UnixFileMode.None;
        File.WriteAllText(Path.Join(left.CreateSubdirectory("state").FullName, "1.sst"), "graph");
        File.WriteAllText(Unfinished, "graph");
        File.WriteAllText(Path.Join(_outside, "job.lock"), $"{Unfinished}\0");
        File.Move(Path.Join(_outside, "job.lock"), Path.Join(left.FullName, "job.lock"));

        TemporaryFolder.DeleteAbandoned(TimeProvider.System);

        Assert.Equal((isShared, isShared), (Directory.Exists(left.FullName), File.Exists(Unfinished)));
        if (isShared)
        {
            left.Delete(recursive: true);
        }
    }
}

using System.Diagnostics;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class FileSizeLimitTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_file_that_reaches_the_size_limit_ends_the_server_and_is_named()
    {
        Prerequisite.Require(!OperatingSystem.IsWindows(), "needs ulimit");
        ProcessStartInfo start = ServerCommandLine.Of(
            "--id", "1", "--data", _directory, "--member", $"1=127.0.0.1:{LoopbackCluster.FreePorts(1)[0]}");
        string[] shell = ["-c", "ulimit -f 16 && exec \"$@\"", "sh", start.FileName];
        Array.ForEach([.. Enumerable.Reverse(shell)], argument => start.ArgumentList.Insert(0, argument));
        start.FileName = "sh";

        // Otherwise the runtime keeps its compiled code in a file, to which the limit applies too.
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        (int exitCode, _, string error) = await TestProcess.RunAsync(start);
        Assert.Equal(6, exitCode);
        Assert.Matches(@"log/wal-\d+.*size limit", error);
    }
}
